<script setup lang="ts">
/** The rows that need a decision. One cause is one question: it can be answered for all of its rows at once, or row by row with the keyboard. */
import { computed, nextTick, ref, shallowRef, useTemplateRef, watch } from 'vue';
import { said } from '../../audit/said.ts';
import { asRefused, type Schema } from '../../base/asked.ts';
import { count, room } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import { api, read } from '../client.ts';
import { useKeys } from '../keys.ts';
import KeyHint from '../parts/KeyHint.vue';
import { bracketed } from '../words.ts';
import { questionOf, type Choice } from './causes.ts';
import type { DraftImport } from './draft-import.ts';
import LeaveOutDialog from './LeaveOutDialog.vue';
import { nameOf, useQueue, type Row } from './queue.ts';
import RowForm from './RowForm.vue';
import { T } from './words.ts';

const { draft } = defineProps<{ draft: DraftImport }>();
const queue = useQueue(draft);
const { causes, cause, rows, row, hasMore, sending, problem, last, move } = queue;
const question = computed(() => cause.value && questionOf(cause.value));
const several = computed(() => (cause.value?.rows ?? 0) > 1);
const key = (own: Row): string => `${own.table}-${own.line}`;

/** Whether the last answer was typed: then the cursor waits in the next row. */
const types = ref(false);
const alike = ref(false);
const leaving = shallowRef<{ readonly row?: Row }>();
const form = useTemplateRef<{ focus: () => void }[]>('form');
const seen = shallowRef<Schema<'WholeCell'>[]>();
const list = useTemplateRef<HTMLElement>('list');
watch(
  () => row.value && key(row.value),
  async () => {
    seen.value = undefined;
    await nextTick();
    list.value?.querySelector('.chosen')?.scrollIntoView({ block: 'nearest' });
  },
);
watch(
  () => cause.value?.id,
  () => (alike.value = false),
);

async function type(actions: Schema<'RowAction'>[], one?: Row): Promise<void> {
  types.value = one !== undefined;
  if (await queue.decide(actions, T.keep, one)) alike.value = false;
}
function answer({ name, actions }: Choice, one?: Row): void {
  types.value = false;
  void queue.decide(actions, name, one);
}
const answerNumber = (index: number) => (): void => {
  const choice = question.value?.choices[index];
  if (choice && row.value) answer(choice, row.value);
};
function answerAll(): void {
  const choice = question.value?.choices[0];
  if (choice && several.value) answer(choice);
}
async function leave(reason: string): Promise<void> {
  types.value = false;
  const taken = await queue.decide([{ action: 'leave_out' }], T.leftOut, leaving.value?.row, reason);
  if (taken) leaving.value = undefined;
}
async function look(): Promise<void> {
  const own = row.value;
  if (!own) return;
  try {
    const body = { table: own.table, line: own.line };
    const whole = await read(api.POST('/api/v1/communities/{community}/roll/imports/{import}/rows/look', { params: { path: draft.path }, body }));
    if (row.value && key(row.value) === key(own)) seen.value = whole.cells;
  } catch (reason) {
    const { message } = asRefused(reason);
    problem.value = said(message, message);
  }
}

useKeys({
  j: () => move(1),
  k: () => move(-1),
  enter: () => (form.value?.[0] ? form.value[0].focus() : answerNumber(0)()),
  a: answerAll,
  x: () => row.value && (leaving.value = { row: row.value }),
  l: look,
  u: queue.undo,
  1: answerNumber(0),
  2: answerNumber(1),
  3: answerNumber(2),
  4: answerNumber(3),
});

/** The cell in question, and rows that it has to be compared with. */
function written(own: Row): string {
  const reason = own.reasons.find((one) => one.code === cause.value?.code);
  const lines = reason?.others.map((other) => other.line).join('、') ?? '';
  if (reason?.code === 'unit_twice') return `${say(T.sameFlat)} ${lines} ${say(T.line)}`;
  return [reason?.found || say(T.empty), lines && `${say(T.sameAs)} ${lines} ${say(T.line)}`].filter(Boolean).join(' · ');
}
const HEADING = computed(() => {
  const open = draft.asked.value?.causes?.waiting ?? 0;
  return said(`还有 ${count(open)} 行要您决定`, `${count(open)} row${open === 1 ? '' : 's'} to decide`);
});
const HOW_MANY = (rows: number) => said(`${count(rows)} 行`, `${count(rows)} row${rows === 1 ? '' : 's'}`);
const ALL = computed(() => said(`全部 ${count(cause.value?.rows ?? 0)} 行`, `all ${count(cause.value?.rows ?? 0)} rows`));
</script>

<template>
  <section v-if="cause && question" class="queue" aria-labelledby="open-rows">
    <h2 id="open-rows">{{ say(HEADING) }}</h2>
    <div class="causes" role="group" :aria-label="say(T.causes)">
      <button v-for="own in causes" :key="own.id" type="button" class="small-button" :aria-pressed="own.id === cause.id" @click="queue.choose(own.id)">
        {{ say(questionOf(own).name) }} <strong>{{ count(own.rows) }}</strong>
      </button>
    </div>
    <div class="last" role="status">
      <p v-if="last" class="panel good">
        ✓ {{ say(last.words) }}
        <button type="button" class="small-button" :disabled="sending" @click="queue.undo">{{ say(T.undo) }}<KeyHint name="U" /></button>
      </p>
    </div>

    <div class="card">
      <h3>{{ say(question.name) }} <span class="tag">{{ say(HOW_MANY(cause.rows)) }}</span></h3>
      <p>{{ say(question.means) }} <small>{{ say(T.namesLogged) }}</small></p>
      <template v-if="several">
        <div class="together">
          <strong>{{ say(T.together) }}</strong>
          <button v-for="(choice, index) in question.choices" :key="choice.name.en" type="button" class="button" :disabled="sending" @click="answer(choice)">
            {{ say(choice.name) }}<KeyHint v-if="index === 0" name="A" />
          </button>
          <button v-if="question.alike" type="button" class="button" :aria-expanded="alike" @click="alike = !alike">{{ say(T.allAlike) }}</button>
          <button v-if="!question.keepsOne" type="button" class="button" :disabled="sending" @click="leaving = {}">{{ say(T.leaveOutAll) }}</button>
        </div>
        <RowForm v-if="alike" all focus :blanks="question.blanks" :sending="sending" :wrong="problem && say(problem)" @send="type($event)" />
        <p class="soft">{{ say(T.one) }}</p>
      </template>

      <div ref="list" class="scroll" tabindex="-1">
        <table class="list">
          <thead>
            <tr>
              <th scope="col">{{ say(T.line) }}</th>
              <th scope="col">{{ say(T.flat) }}</th>
              <th scope="col">{{ say(T.owner) }}</th>
              <th scope="col">{{ say(T.written) }}</th>
            </tr>
          </thead>
          <tbody v-for="own in rows" :key="key(own)" :class="{ chosen: row === own }">
            <tr @click="queue.pick(own)">
              <td>
                <button type="button" class="line" :aria-current="row === own ? true : undefined" @click.stop="queue.pick(own)">{{ own.line }}</button>
              </td>
              <td lang="zh-CN">{{ own.unit?.room ? say(room(own.unit)) : '' }}</td>
              <td lang="zh-CN">{{ own.names.join('、') }}</td>
              <td lang="zh-CN">{{ written(own) }}</td>
            </tr>
            <tr v-if="row === own">
              <td colspan="4">
                <RowForm
                  v-if="question.blanks.length > 0"
                  ref="form"
                  :blanks="question.blanks"
                  :sending="sending"
                  :focus="types"
                  :wrong="alike ? '' : problem && say(problem)"
                  @send="type($event, own)"
                  @move="move"
                />
                <p v-else-if="problem" class="complaint" role="alert">✗ {{ say(problem) }}</p>
                <dl v-if="seen" class="cells">
                  <div v-for="cell in seen" :key="cell.letter"
                    ><dt lang="zh-CN">{{ cell.heading || cell.letter }}</dt><dd lang="zh-CN">{{ cell.text }}</dd></div
                  >
                </dl>
                <div class="answers">
                  <button
                    v-for="(choice, index) in question.choices"
                    :key="choice.name.en"
                    type="button"
                    class="small-button"
                    :disabled="sending"
                    @click="answer(choice, own)"
                    >{{ say(choice.name) }}<KeyHint :name="index + 1" /></button
                  >
                  <button type="button" class="small-button" :disabled="sending" @click="leaving = { row: own }"
                    >{{ say(T.leaveOut) }}<KeyHint name="X" /></button
                  >
                  <button type="button" class="small-button" :title="say(T.lookNote)" @click="look"
                    >{{ say(T.look) }}{{ say(bracketed(T.lookNote)) }}<KeyHint name="L" /></button
                  >
                  <button type="button" class="small-button" @click="move(1)">{{ say(T.next) }}<KeyHint name="J" /></button>
                  <button type="button" class="small-button" @click="move(-1)">{{ say(T.previous) }}<KeyHint name="K" /></button>
                </div>
              </td>
            </tr>
          </tbody>
        </table>
      </div>
      <button v-if="hasMore" type="button" class="button" @click="queue.more">{{ say(T.more) }}</button>
    </div>
    <LeaveOutDialog v-if="leaving" :name="say(leaving.row ? nameOf(leaving.row) : ALL)" :sending="sending" @close="leaving = undefined" @leave="leave" />
  </section>
</template>
