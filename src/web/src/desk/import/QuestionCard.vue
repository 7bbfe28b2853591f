<script setup lang="ts">
/**
 * Shows one question with the rows it concerns. Choosing an answer saves it, unless it needs a value or a reason.
 */
import { computed, nextTick, reactive, ref, shallowRef, useId, useTemplateRef, watch } from 'vue';
import { count } from '../../base/figures.ts';
import { asRefused, type Schema } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import { useKeys } from '../keys.ts';
import { fillQuestion, nameOf, questionOf, typed } from './causes.ts';
import { IMPORT_ROUTE } from './draft-import.ts';
import { isMistyped } from './id-number.ts';
import LeaveOutDialog from './LeaveOutDialog.vue';
import { listOptions, type Option } from './options.ts';
import type { AskedQuestion, Queue } from './queue.ts';
import RowsTable from './RowsTable.vue';
import { TEXTS } from './words.ts';

const { queue, asked } = defineProps<{ queue: Queue; asked: AskedQuestion }>();
const { path, isBusy, problem } = queue;
const id = useId();
const form = useTemplateRef<HTMLFormElement>('form');
const heading = useTemplateRef<HTMLElement>('heading');
const words = computed(() => questionOf(asked.cause));
const row = computed(() =>
  asked.question.rows.find(({ table, line }) => table === asked.question.table && line === asked.question.line),
);

const options = computed(() => listOptions(asked.cause, asked.question));
const showsRare = ref(false);
const visibleOptions = computed(() => options.value.filter(({ isRare }) => showsRare.value || !isRare));
const chosenKey = ref('');
const chosen = computed(() => options.value.find(({ key }) => key === chosenKey.value));
const isForAll = ref(false);
const fieldValues = reactive<Record<string, string>>({});
/** The entered ID number, if its check digit is wrong. */
const mistyped = ref('');
const isLeavingOut = ref(false);
const cells = shallowRef<Schema<'WholeCell'>[]>();

function choose(option: Option | undefined): void {
  chosenKey.value = option?.key ?? '';
  isForAll.value = false;
  problem.value = undefined;

  const unit = option?.typing?.row.unit;
  const prefilledValues: Record<string, string | undefined> = { building: unit?.building, stair: unit?.stair };
  for (const { column } of option?.typing?.blanks ?? []) fieldValues[column] = prefilledValues[column] ?? '';
}

async function focusFirstField(): Promise<void> {
  await nextTick();
  form.value?.querySelector<HTMLInputElement>('input[type=text]')?.focus();
}

watch(
  () => `${asked.cause.id} ${asked.question.table} ${asked.question.line}`,
  (current, previous) => {
    // If the user is entering values row after row, keep the focus in the text field.
    const continuesTyping = chosenKey.value.startsWith('typed') && previous?.split(' ')[0] === current.split(' ')[0];
    showsRare.value = false;
    mistyped.value = '';
    cells.value = undefined;

    const typing = visibleOptions.value.find((option) => option.typing);
    choose(continuesTyping || visibleOptions.value.length === 1 ? typing : undefined);
    if (continuesTyping) void focusFirstField();
    // The focused button now answers another question.
    else if (form.value?.contains(document.activeElement)) heading.value?.focus({ preventScroll: true });
  },
  { immediate: true },
);

async function pick(option: Option | undefined, appliesToAll = option?.startsWithAll ?? false): Promise<void> {
  if (!option || isBusy.value) return;
  showsRare.value ||= option.isRare;
  choose(option);
  isForAll.value = appliesToAll;

  if (option.typing) await focusFirstField();
  else if (option.answer?.kind === 'leave_out') isLeavingOut.value = true;
  else await queue.answer({ option, isForAll: appliesToAll });
}

/** The second half of a double click would answer the next question unread. */
function pickByClick({ detail }: MouseEvent, option: Option, appliesToAll: boolean): void {
  if (detail <= 1) void pick(option, appliesToAll);
}

async function submitValues(): Promise<void> {
  const option = chosen.value;
  if (!option?.typing) return;

  const { blanks } = option.typing;
  const number = blanks.some(({ column }) => column === 'id_number') ? (fieldValues['id_number'] ?? '') : '';
  mistyped.value = isMistyped(number) ? number : '';
  if (!mistyped.value) await queue.answer({ option, isForAll: isForAll.value, actions: typed(blanks, fieldValues) });
}

async function confirmInvalidNumber(): Promise<void> {
  const option = chosen.value;
  if (!option?.typing) return;
  await queue.answer({
    option,
    isForAll: isForAll.value,
    actions: [...typed(option.typing.blanks, fieldValues), { action: 'confirm', code: 'id_check_digit' }],
  });
}

async function leaveOut(reason: string): Promise<void> {
  if (chosen.value) await queue.answer({ option: chosen.value, isForAll: isForAll.value, reason });
  isLeavingOut.value = false;
}

async function loadWholeRow(): Promise<void> {
  const { question } = asked;
  try {
    const body = { table: question.table, line: question.line };
    const fullRow = await api.POST(`${IMPORT_ROUTE}/rows/look`, { params: { path }, body });
    if (question === asked.question) cells.value = fullRow.cells;
  } catch (reason) {
    const { message } = asRefused(reason);
    problem.value = bilingual(message, message);
  }
}

const pickByKey = (position: number) => (event: KeyboardEvent) =>
  event.repeat ? undefined : pick(visibleOptions.value[position]);

useKeys({
  ...Object.fromEntries([1, 2, 3, 4, 5, 6, 7, 8, 9].map((digit) => [digit, pickByKey(digit - 1)] as const)),
  x: () => pick(options.value.find(({ answer }) => answer?.kind === 'leave_out')),
  j: () => queue.move(1),
  k: () => queue.move(-1),
  l: loadWholeRow,
  u: queue.undo,
});

const isAboutFlats = computed(() => asked.cause.code === 'unit_twice');
const subtitle = computed(() => {
  const { skipped, count: all } = asked.question;
  const position = count(skipped + 1);
  const questionCount = count(all);
  const progress = isAboutFlats.value
    ? bilingual(`第 ${position} 套，共 ${questionCount} 套`, `${position} of ${questionCount}`)
    : bilingual(`第 ${position} 个，共 ${questionCount} 个`, `${position} of ${questionCount}`);
  const progressLabel = all > 1 ? progress : undefined;
  return [words.value.name, progressLabel, words.value.means].flatMap((part) => (part ? [t(part)] : [])).join(' · ');
});

function describeSimilarRows({ answer }: Option): string {
  const { alike_lines: lines = [], alike = 0 } = answer ?? {};
  if (lines.length === 0) return '';

  const more = alike > lines.length;
  return t(bilingual(`第 ${lines.join('、')} 行${more ? '等' : ''}`, `line ${lines.join(', ')}${more ? ', …' : ''}`));
}

const describeAllRows = ({ alike }: Option): string =>
  t(bilingual(`（${count(alike + 1)} 行都这样）`, ` (all ${count(alike + 1)} rows)`));
const total = computed(() => count((chosen.value?.alike ?? 0) + 1));
const saveAllLabel = computed(() =>
  bilingual(`记下这 ${total.value} ${isAboutFlats.value ? '套' : '行'}`, `Save all ${total.value}`),
);
const allRowsLabel = computed(() => bilingual(`${total.value} 行`, `${total.value} rows`));
</script>

<template>
  <form
    ref="form"
    class="card import-question"
    :aria-labelledby="id"
    :aria-busy="isBusy"
    @submit.prevent="submitValues"
  >
    <p class="soft small">{{ subtitle }}</p>
    <h2 :id="id" ref="heading" tabindex="-1">{{ t(row ? fillQuestion(words.question, row) : words.name) }}</h2>
    <RowsTable :question="asked.question" :column="asked.cause.column" />
    <dl v-if="cells" class="cells">
      <div v-for="cell in cells" :key="cell.letter">
        <dt lang="zh-CN">{{ cell.heading || cell.letter }}</dt>
        <dd lang="zh-CN">{{ cell.text }}</dd>
      </div>
    </dl>
    <div :class="{ many: asked.question.rows.length + asked.question.following.length > 2 }">
      <div
        v-for="option in visibleOptions"
        :key="option.key"
        class="import-answer"
        role="group"
        :aria-label="t(option.name)"
      >
        <button
          type="button"
          class="import-option"
          :aria-expanded="option.typing && option === chosen"
          @click="pickByClick($event, option, option.startsWithAll)"
        >
          <b>
            {{ t(option.name) }}{{ option.startsWithAll ? describeAllRows(option) : '' }}
          </b>
          <span class="soft grow">{{ option.effect && t(option.effect) }}</span>
          <em v-if="option.answer?.matches_remark">{{ t(TEXTS.matchesRemark) }}</em>
        </button>
        <button
          v-if="option.answer && option.alike > 0"
          type="button"
          class="import-option alike"
          @click="pickByClick($event, option, !option.startsWithAll)"
        >
          <template v-if="option.startsWithAll">{{ t(TEXTS.onlyThisRow) }}</template>
          <span v-else>{{ t(option.alikeName) }} <small>{{ describeSimilarRows(option) }}</small></span>
        </button>
      </div>
    </div>
    <div v-if="chosen?.typing" class="blanks">
      <label v-for="blank in chosen.typing.blanks" :key="blank.column" class="field">
        <span>{{ t(blank.name) }}</span>
        <input
          v-model="fieldValues[blank.column]"
          type="text"
          maxlength="200"
          autocomplete="off"
          :required="!blank.optional"
          @keydown.esc="($event.target as HTMLElement).blur()"
        />
      </label>
    </div>
    <p v-if="chosen?.typing && mistyped && mistyped === fieldValues['id_number']" class="complaint" role="alert">
      ✗ {{ t(TEXTS.wrongNumber) }}
      <button type="button" class="small-button" @click="confirmInvalidNumber">{{ t(TEXTS.matchesDocument) }}</button>
    </p>
    <p v-else-if="problem" class="complaint" role="alert">
      ✗ {{ t(problem) }}
      <template v-for="blank in chosen?.typing?.blanks" :key="blank.column">{{ blank.form && t(blank.form) }}</template>
    </p>
    <p class="aside small">
      <button v-if="visibleOptions.length < options.length" type="button" class="quiet" @click="showsRare = true">
        {{ t(TEXTS.otherAnswers) }}
      </button>
      <button type="button" class="quiet" @click="loadWholeRow">{{ t(TEXTS.showWholeRow) }}</button>
      <span class="soft">{{ t(TEXTS.namesLogged) }}</span>
    </p>
    <footer :class="{ saves: chosen?.typing }">
      <label v-if="chosen?.typing && chosen.alike > 0" class="tick">
        <input v-model="isForAll" type="checkbox" />
        <span>{{ t(chosen.alikeName) }}</span>
      </label>
      <span class="end">
        <button type="button" class="button" @click="queue.move(1)">{{ t(TEXTS.skip) }}</button>
        <button v-if="chosen?.typing" type="submit" class="button main" :disabled="isBusy">
          {{ t(isForAll ? saveAllLabel : TEXTS.saveAndNext) }}
        </button>
      </span>
    </footer>
  </form>
  <LeaveOutDialog
    v-if="isLeavingOut"
    :name="t(isForAll ? allRowsLabel : nameOf(row ?? asked.question))"
    :sending="isBusy"
    @close="isLeavingOut = false"
    @leave="leaveOut"
  />
</template>
