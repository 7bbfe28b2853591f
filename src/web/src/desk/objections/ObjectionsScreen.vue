<script setup lang="ts">
/** Lists owners' objections (异议) with their deadline, and lets staff answer them. */
import { computed, ref, shallowRef } from 'vue';
import { useRoute } from 'vue-router';
import { said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import { api, read } from '../client.ts';
import { linkTo } from '../link.ts';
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
const context = usePlace();
const canAnswer = computed(() => isInGroup(context.community.value));

/** The task from the Today screen provides the deadline and explains which step the open objections block. */
const task = computed(() =>
  tasksOf(context.community.value)?.tasks.find((entry) => entry.kind === 'objections' && entry.poll === poll),
);
const rulingTask = computed(() =>
  tasksOf(context.community.value)?.tasks.find((entry) => entry.kind === 'propose_ruling' && entry.poll === poll),
);
const states = computed(() => [
  { value: 'open', name: say(T.waiting) },
  { value: 'answered', name: say(T.answered) },
]);
const route = useRoute();
const showsAnswered = computed(() => route.query['state'] === 'answered');

const loadPage = (query: ListQuery) =>
  read(api.GET('/api/v1/communities/{community}/polls/{poll}/objections', { params: { path, query } }));

const selectedObjection = shallowRef<Objection>();
/** Used as the list's `key`, so that it reloads after each change. */
const refreshCount = ref(0);
async function onAnswered(): Promise<void> {
  const number = selectedObjection.value?.number ?? 0;
  selectedObjection.value = undefined;
  refreshCount.value += 1;
  tell(said(`第 ${number} 号：${T.done.zh}`, `No. ${number}: ${T.done.en}`));
  await loadWork();
}

const isPaperDialogOpen = ref(false);
async function showEntered(number: number): Promise<void> {
  isPaperDialogOpen.value = false;
  refreshCount.value += 1;
  tell(said(`第 ${number} 号：${T.entered.zh}`, `No. ${number}: ${T.entered.en}`));
  await loadWork();
}
</script>

<template>
  <h1 class="unseen">{{ say(T.heading) }}</h1>
  <PageActions v-if="canAnswer">
    <SheetButton v-bind="path" sheet="objection_form" :name="say(T.form)" />
    <button type="button" class="button" @click="isPaperDialogOpen = true">{{ say(T.enter) }}</button>
  </PageActions>
  <p class="soft">{{ say(T.intro) }}</p>
  <p v-if="task" class="panel warn"><b>{{ say(task.title) }}</b>{{ say(COLON) }}{{ say(task.hint) }}</p>
  <p v-if="rulingTask" class="panel warn"
    ><b>{{ say(rulingTask.title) }}</b
    ><RouterLink class="small-button apart" :to="linkTo('result', community, poll)">{{
      say(T.toRuling)
    }}</RouterLink></p
  >
  <ListFrame
    :key="refreshCount"
    :page="loadPage"
    :search="say(T.find)"
    :states="states"
    :sheet="{ path: `/api/v1/communities/${community}/polls/${poll}/objections`, name: say(T.heading) }"
  >
    <template #default="{ rows }">
      <ObjectionTable
        :rows="rows"
        :until="(task?.due && task.when) || T.soon"
        :can-answer="canAnswer"
        @open="selectedObjection = $event"
      />
    </template>
    <template #none><p class="empty">{{ say(showsAnswered ? T.noneAnswered : T.none) }}</p></template>
  </ListFrame>
  <p class="hint">{{ say(T.looks) }}</p>
  <FoldPart :title="say(T.holdsWhat)"><p>{{ say(T.holds) }}</p></FoldPart>
  <PaperDialog v-if="isPaperDialogOpen" :poll="poll" @close="isPaperDialogOpen = false" @done="showEntered" />
  <AnswerDialog
    v-if="selectedObjection"
    :key="selectedObjection.number"
    :community="community"
    :poll="poll"
    :objection="selectedObjection"
    :can-answer="canAnswer"
    @close="selectedObjection = undefined"
    @done="onAnswered"
  />
</template>
