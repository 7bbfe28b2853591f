<script setup lang="ts">
/** Takes one paper after another from the number keys alone: its area, then its marks. */
import { computed, nextTick, ref, useTemplateRef } from 'vue';
import type { Said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import TextField from '../../base/parts/TextField.vue';
import { service } from '../../base/service.ts';
import { NEXT } from '../road/words.ts';
import { playVerdict } from './sound.ts';
import { findAreaFault, listQuestions, readArea, readMarks, type Item, type Paper } from './tally.ts';
import { allEntered, answersHint, candidatesHint, paperNumber, T } from './words.ts';

const { items, areas } = defineProps<{
  items: readonly Item[] /** Those of the valid papers, in 0.01 m². */;
  areas: readonly number[];
}>();
const expected = computed(() => areas.length);
const papers = defineModel<readonly Paper[]>({ required: true });
const form = useTemplateRef<HTMLFormElement>('form');
const typed = ref<string[]>([]);
const fault = ref<{ field: number; words: Said }>();
/** The paper that is being corrected. */
const changed = ref<number>();
const position = computed(() => changed.value ?? papers.value.length);
const listed = ref(false);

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
  const found = findAreaFault(
    area,
    areas,
    papers.value.filter((_, index) => index !== position.value),
  );
  return found && (found === 'unknown' ? T.unknownArea : T.areaUsed);
}

function findFault(field: number): Said | undefined {
  const [item, text] = [items[field - 1], typed.value[field] ?? ''];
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

/** Checks the fields up to this one and goes on: to the next field, or to the next paper. */
function goOn(from: number): void {
  for (let field = 0; field <= from; field += 1) {
    const words = findFault(field);
    fault.value = words && { field, words };
    if (words) {
      playVerdict(false);
      return focus(field);
    }
  }
  if (from < items.length) return focus(from + 1);
  papers.value = [...papers.value.slice(0, position.value), typed.value, ...papers.value.slice(position.value + 1)];
  [typed.value, changed.value] = [[], undefined];
  playVerdict(true);
  focus(0);
}

async function change(index: number): Promise<void> {
  [typed.value, changed.value, fault.value] = [[...(papers.value[index] ?? [])], index, undefined];
  await nextTick();
  focus(0);
}
const remove = (index: number): void => void (papers.value = papers.value.filter((_, own) => own !== index));
</script>

<template>
  <form v-if="position < expected" ref="form" class="panel" novalidate @submit.prevent="goOn(items.length)">
    <h3 aria-live="polite">{{ say(paperNumber(position + 1, expected)) }}</h3>
    <p v-if="$route.params['poll'] === service.tourPoll" class="panel warn">{{ say(NEXT.demoCounts) }}</p>
    <p class="hint">{{ say(T.keys) }}</p>
    <TextField
      v-for="({ label, hint }, field) in fields"
      :key="field"
      :model-value="typed[field] ?? ''"
      :label="label"
      :hint="hint"
      :wrong="fault?.field === field ? say(fault.words) : ''"
      @update:model-value="typed[field] = $event"
      @keydown.enter.prevent="goOn(field)"
    />
    <button type="submit" class="button">{{ say(T.add) }}</button>
  </form>
  <p v-else class="panel good" role="status">✓ {{ say(allEntered(expected)) }}</p>
  <FoldPart
    v-if="papers.length > 0"
    :title="say(T.entered)"
    @toggle="listed = ($event.target as HTMLDetailsElement).open"
  >
    <ol v-if="listed" class="lines">
      <li v-for="(paper, index) in papers" :key="index">
        <strong>{{ index + 1 }}.</strong> {{ paper.join(' | ') }}
        <button
          type="button"
          class="small-button"
          :aria-label="`${say(T.change)} ${index + 1}`"
          @click="change(index)"
          >{{
            say(T.change)
          }}</button
        >
        <button
          type="button"
          class="small-button"
          :disabled="changed !== undefined"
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
