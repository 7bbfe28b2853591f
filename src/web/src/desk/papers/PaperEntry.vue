<script setup lang="ts">
/** Lets a teller enter the area and marks of each paper ballot using only the numeric keypad. */
import { computed, nextTick, ref, useTemplateRef } from 'vue';
import type { Said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import TextField from '../../base/parts/TextField.vue';
import { service } from '../../base/service.ts';
import { NEXT } from '../road/words.ts';
import { playVerdict } from './sound.ts';
import { findAreaError, listQuestions, readArea, readMarks, type Item, type Paper } from './tally.ts';
import { allEntered, answersHint, candidatesHint, paperNumber, T } from './words.ts';

const { items, areas } = defineProps<{
  items: readonly Item[];
  /** The areas of the valid ballots, in units of 0.01 m². */
  areas: readonly number[];
}>();

const expectedCount = computed(() => areas.length);
const papers = defineModel<readonly Paper[]>({ required: true });
const form = useTemplateRef<HTMLFormElement>('form');
const inputs = ref<string[]>([]);
const fieldError = ref<{ field: number; message: Said }>();
/** The index of the ballot being corrected. */
const editedIndex = ref<number>();
const position = computed(() => editedIndex.value ?? papers.value.length);
const isListOpen = ref(false);

function hintOf(item: Item): Said {
  if (item.type === 'choice') return answersHint(listQuestions(item)[0]?.names ?? []);
  return item.type === 'matter' ? T.threeAnswers : item.vote === 'each' ? T.eachCandidate : candidatesHint(item.seats);
}

const fields = computed(() => [
  { label: say(T.area), hint: '' },
  ...items.map((item) => ({ label: item.title, hint: say(hintOf(item)) })),
]);

function checkArea(text: string): Said | undefined {
  const area = readArea(text);
  if (!area) return T.badArea;

  const found = findAreaError(
    area,
    areas,
    papers.value.filter((_, index) => index !== position.value),
  );
  return found && (found === 'unknown' ? T.unknownArea : T.areaUsed);
}

function validateField(field: number): Said | undefined {
  const item = items[field - 1];
  const text = inputs.value[field] ?? '';
  if (!item) return checkArea(text);

  const marks = readMarks(item, text);
  if (marks === 'too_many') return item.type === 'choice' ? T.onlyOne : T.tooMany;
  return marks === 'unreadable' ? T.badMarks : undefined;
}

function focus(field: number): void {
  const input = form.value?.querySelectorAll('input')[field];
  input?.focus();
  input?.select();
}

/** Validates all fields up to `from`, then moves to the next field or saves the ballot. */
function advance(from: number): void {
  for (let field = 0; field <= from; field += 1) {
    const message = validateField(field);
    fieldError.value = message && { field, message };
    if (message) {
      playVerdict(false);
      return focus(field);
    }
  }

  if (from < items.length) return focus(from + 1);

  papers.value = [...papers.value.slice(0, position.value), inputs.value, ...papers.value.slice(position.value + 1)];
  inputs.value = [];
  editedIndex.value = undefined;
  playVerdict(true);
  focus(0);
}

async function editPaper(index: number): Promise<void> {
  inputs.value = [...(papers.value[index] ?? [])];
  editedIndex.value = index;
  fieldError.value = undefined;
  await nextTick();
  focus(0);
}

const remove = (index: number): void =>
  void (papers.value = papers.value.filter((_, otherIndex) => otherIndex !== index));
</script>

<template>
  <form v-if="position < expectedCount" ref="form" class="panel" novalidate @submit.prevent="advance(items.length)">
    <h3 aria-live="polite">{{ say(paperNumber(position + 1, expectedCount)) }}</h3>
    <p v-if="$route.params['poll'] === service.tourPoll" class="panel warn">{{ say(NEXT.demoCounts) }}</p>
    <p class="hint">{{ say(T.keys) }}</p>
    <TextField
      v-for="({ label, hint }, field) in fields"
      :key="field"
      :model-value="inputs[field] ?? ''"
      :label="label"
      :hint="hint"
      :wrong="fieldError?.field === field ? say(fieldError.message) : ''"
      @update:model-value="inputs[field] = $event"
      @keydown.enter.prevent="advance(field)"
    />
    <button type="submit" class="button">{{ say(T.add) }}</button>
  </form>
  <p v-else class="panel good" role="status">✓ {{ say(allEntered(expectedCount)) }}</p>
  <FoldPart
    v-if="papers.length > 0"
    :title="say(T.entered)"
    @toggle="isListOpen = ($event.target as HTMLDetailsElement).open"
  >
    <ol v-if="isListOpen" class="lines">
      <li v-for="(paper, index) in papers" :key="index">
        <strong>{{ index + 1 }}.</strong> {{ paper.join(' | ') }}
        <button
          type="button"
          class="small-button"
          :aria-label="`${say(T.change)} ${index + 1}`"
          @click="editPaper(index)"
          >{{
            say(T.change)
          }}</button
        >
        <button
          type="button"
          class="small-button"
          :disabled="editedIndex !== undefined"
          :aria-label="`${say(T.remove)} ${index + 1}`"
          @click="remove(index)"
          >{{
            say(T.remove)
          }}</button
        >
      </li>
    </ol>
  </FoldPart>
</template>
