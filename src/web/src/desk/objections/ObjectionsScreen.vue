<script setup lang="ts">
/** Lists owners' objections (异议) with their deadline, and lets staff answer them. */
import { computed, ref, shallowRef } from 'vue';
import { useRoute } from 'vue-router';
import FoldPart from '../../base/parts/FoldPart.vue';
import { t, type Bilingual } from '../../i18n/index.ts';
import { api } from '../client.ts';
import { linkTo } from '../link.ts';
import { loadAnswers } from '../news/load.ts';
import NewsButton from '../news/NewsButton.vue';
import { TEXTS as NEWS_TEXTS } from '../news/words.ts';
import type { ListQuery } from '../pages.ts';
import ListFrame from '../parts/ListFrame.vue';
import PageActions from '../parts/PageActions.vue';
import SheetButton from '../parts/SheetButton.vue';
import { tell } from '../told.ts';
import { COLON, labelled } from '../words.ts';
import { loadWork, usePlace } from '../work.ts';
import type { Objection } from './answer.ts';
import AnswerDialog from './AnswerDialog.vue';
import ObjectionTable from './ObjectionTable.vue';
import PaperDialog from './PaperDialog.vue';
import { nameObjection, TEXTS } from './words.ts';

const { community, poll } = defineProps<{ community: string; poll: string }>();
const path = { community, poll };
const { taskList, isInGroup: canAnswer } = usePlace();

/** The task from the Today screen provides the deadline and explains which step the open objections block. */
const findTask = (kind: string) => taskList.value?.tasks.find((entry) => entry.kind === kind && entry.poll === poll);
const task = computed(() => findTask('objections'));
const rulingTask = computed(() => findTask('propose_ruling'));
const route = useRoute();
const showsAnswered = computed(() => route.query['state'] === 'answered');

const loadPage = (query: ListQuery) =>
  api.GET('/api/v1/communities/{community}/polls/{poll}/objections', { params: { path, query } });

const selectedObjection = shallowRef<Objection>();
/** Used as the list's `key`, so that it reloads after each change. */
const refreshCount = ref(0);
const answeredTopic = ref<string>('');
const isPaperDialogOpen = ref(false);

async function showSaved(number: number, outcome: Bilingual): Promise<void> {
  selectedObjection.value = undefined;
  isPaperDialogOpen.value = false;
  refreshCount.value += 1;
  tell(labelled(nameObjection(number), outcome));
  await loadWork();
}

function showAnswered({ about, number }: Objection): Promise<void> {
  answeredTopic.value = about;
  return showSaved(number, TEXTS.done);
}
</script>

<template>
  <h1 class="unseen">{{ t(TEXTS.heading) }}</h1>
  <PageActions v-if="canAnswer">
    <SheetButton v-bind="path" sheet="objection_form" :name="t(TEXTS.form)" />
    <button type="button" class="button" @click="isPaperDialogOpen = true">{{ t(TEXTS.enter) }}</button>
  </PageActions>
  <p class="soft">{{ t(TEXTS.intro) }}</p>
  <p v-if="task" class="panel warn">
    <b>{{ t(task.title) }}</b>{{ t(COLON) }}{{ t(task.hint) }}
  </p>
  <p v-if="rulingTask" class="panel warn">
    <b>{{ t(rulingTask.title) }}</b>
    <RouterLink class="small-button apart" :to="linkTo('result', community, poll)">{{ t(TEXTS.toRuling) }}</RouterLink>
  </p>
  <div v-if="answeredTopic" class="panel">
    <p>
      {{ t(NEWS_TEXTS.why) }}{{ t(TEXTS.postTogether) }}
    </p>
    <NewsButton :write="() => loadAnswers(poll, answeredTopic)" :poll="poll" main />
  </div>
  <ListFrame
    v-slot="{ rows }"
    :key="refreshCount"
    :page="loadPage"
    :search="t(TEXTS.find)"
    :states="{ open: TEXTS.waiting, answered: TEXTS.answered }"
    :sheet="{ path: `/api/v1/communities/${community}/polls/${poll}/objections`, name: t(TEXTS.heading) }"
    :empty="showsAnswered ? TEXTS.noneAnswered : TEXTS.none"
  >
    <ObjectionTable
      :poll="poll"
      :rows="rows"
      :until="(task?.due && task.when) || TEXTS.soon"
      :can-answer="canAnswer"
      @open="selectedObjection = $event"
    />
  </ListFrame>
  <p class="hint">{{ t(TEXTS.looks) }}</p>
  <FoldPart :title="t(TEXTS.holdsWhat)"><p>{{ t(TEXTS.holds) }}</p></FoldPart>
  <PaperDialog
    v-if="isPaperDialogOpen"
    :poll="poll"
    @close="isPaperDialogOpen = false"
    @done="showSaved($event, TEXTS.entered)"
  />
  <AnswerDialog
    v-if="selectedObjection"
    :key="selectedObjection.number"
    v-bind="path"
    :objection="selectedObjection"
    :can-answer="canAnswer"
    @close="selectedObjection = undefined"
    @done="showAnswered(selectedObjection)"
  />
</template>
