<script setup lang="ts">
/** 异议: what owners object to, how long there is to answer, and the way to the answer. */
import { computed, ref, shallowRef } from 'vue';
import { useRoute } from 'vue-router';
import { said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import { api, read } from '../client.ts';
import type { ListQuery } from '../pages.ts';
import ListFrame from '../parts/ListFrame.vue';
import PageActions from '../parts/PageActions.vue';
import SheetButton from '../parts/SheetButton.vue';
import { tell } from '../told.ts';
import { COLON } from '../words.ts';
import { isInGroup, loadWork, tasksOf, usePlace } from '../work.ts';
import type { Objection } from './answer.ts';
import AnswerDialog from './AnswerDialog.vue';
import ObjectionTable from './ObjectionTable.vue';
import PaperDialog from './PaperDialog.vue';
import { T } from './words.ts';

const { community, poll } = defineProps<{ community: string; poll: string }>();
const path = { community, poll };
const place = usePlace();
const answers = computed(() => isInGroup(place.community.value));

/** The task of 今天 has the day, and says what waits for the answers. */
const task = computed(() =>
  tasksOf(place.community.value)?.tasks.find((own) => own.kind === 'objections' && own.poll === poll),
);
const states = computed(() => [
  { value: 'open', name: say(T.waiting) },
  { value: 'answered', name: say(T.answered) },
]);
const route = useRoute();
const answered = computed(() => route.query['state'] === 'answered');

const page = (query: ListQuery) =>
  read(api.GET('/api/v1/communities/{community}/polls/{poll}/objections', { params: { path, query } }));

const open = shallowRef<Objection>();
/** Counts the lists shown: a new one is read from the service. */
const turn = ref(0);
async function done(): Promise<void> {
  const number = open.value?.number ?? 0;
  open.value = undefined;
  turn.value += 1;
  tell(said(`第 ${number} 号：${T.done.zh}`, `No. ${number}: ${T.done.en}`));
  await loadWork();
}

const entering = ref(false);
async function showEntered(number: number): Promise<void> {
  entering.value = false;
  turn.value += 1;
  tell(said(`第 ${number} 号：${T.entered.zh}`, `No. ${number}: ${T.entered.en}`));
  await loadWork();
}
</script>

<template>
  <h1 class="unseen">{{ say(T.heading) }}</h1>
  <PageActions v-if="answers">
    <SheetButton v-bind="path" sheet="objection_form" :name="say(T.form)" />
    <button type="button" class="button" @click="entering = true">{{ say(T.enter) }}</button>
  </PageActions>
  <p class="soft">{{ say(T.intro) }}</p>
  <p v-if="task" class="panel warn"><b>{{ say(task.title) }}</b>{{ say(COLON) }}{{ say(task.hint) }}</p>
  <ListFrame
    :key="turn"
    :page="page"
    :search="say(T.find)"
    :states="states"
    :sheet="{ path: `/api/v1/communities/${community}/polls/${poll}/objections`, name: say(T.heading) }"
  >
    <template #default="{ rows }">
      <ObjectionTable
        :rows="rows"
        :until="(task?.due && task.when) || T.soon"
        :answers="answers"
        @open="open = $event"
      />
    </template>
    <template #none><p class="empty">{{ say(answered ? T.noneAnswered : T.none) }}</p></template>
  </ListFrame>
  <p class="hint">{{ say(T.looks) }}</p>
  <FoldPart :title="say(T.holdsWhat)"><p>{{ say(T.holds) }}</p></FoldPart>
  <PaperDialog v-if="entering" :poll="poll" @close="entering = false" @done="showEntered" />
  <AnswerDialog
    v-if="open"
    :key="open.number"
    :community="community"
    :poll="poll"
    :objection="open"
    :answers="answers"
    @close="open = undefined"
    @done="done"
  />
</template>
