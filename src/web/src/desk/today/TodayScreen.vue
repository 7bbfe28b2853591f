<script setup lang="ts">
/** Today (今天): the tasks in the current community, followed by those in the user's other communities. */
import { computed, defineAsyncComponent, ref, watch } from 'vue';
import { said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import ProblemNote from '../../base/parts/ProblemNote.vue';
import { service, serviceNow } from '../../base/service.ts';
import { W } from '../../base/words.ts';
import { BACKUP_REMINDER } from '../desktop-advice.ts';
import { linkTo } from '../link.ts';
import PageActions from '../parts/PageActions.vue';
import { dayAt, nameDay, weekdayOf } from '../road/dates.ts';
import { isPlanned, takeFollowUp } from '../road/follow-ups.ts';
import NextFrame from '../road/NextFrame.vue';
import { session } from '../session.ts';
import SystemAlert from '../system/SystemAlert.vue';
import { tell } from '../told.ts';
import {
  isAboutOnePoll,
  isDue,
  isInGroup,
  isOnlySupervised,
  loadTasks,
  loadWork,
  problemOf,
  tasksOf,
  usePlace,
  work,
} from '../work.ts';
import EstateActions from './EstateActions.vue';
import EstateToday from './EstateToday.vue';
import PollToday from './PollToday.vue';
import TaskLines from './TaskLines.vue';
import { listTasks } from './tasks.ts';
import { T, WEEKDAYS } from './words.ts';

const CompanyIssues = defineAsyncComponent(() => import('../issues/CompanyIssues.vue'));
const HandedOver = defineAsyncComponent(() => import('../term/HandedOver.vue'));

const { community: estate, poll } = usePlace();
const list = computed(() => tasksOf(estate.value));
const problem = computed(() => problemOf(estate.value));
const onlyPoll = computed(() => (isAboutOnePoll(estate.value) ? poll.value : undefined));
const date = computed(() => {
  const today = dayAt(serviceNow());
  const name = nameDay(today);
  const weekday = WEEKDAYS[weekdayOf(today)] ?? said('', '');
  return said(`${name.zh} 星期${weekday.zh}`, `${weekday.en} ${name.en}`);
});

const isFollowingUp = ref(false);

async function followUp(): Promise<void> {
  const task = list.value?.tasks.find(isPlanned);
  if (!task || !estate.value) return;

  isFollowingUp.value = true;
  try {
    const message = await takeFollowUp(estate.value.community, task);
    if (!message) return;

    await loadWork();
    tell(message);
  } finally {
    isFollowingUp.value = false;
  }
}

watch(list, followUp, { immediate: true });

const PARTIAL_LIST_NOTE = said('小区很多，这里只列了一部分。', 'Only some of your communities are shown here.');
/**
 * The other communities to load tasks for. Each costs a request, so this skips those covered by an office's overview,
 * and those where the operator has nothing to do.
 */
const otherEstates = computed(() =>
  (work.value?.communities ?? []).filter(
    (other) => other !== estate.value && !isOnlySupervised(other) && other.roles.length + other.tasks.length > 0,
  ),
);
watch(otherEstates, (others) => Promise.all(others.map(({ community }) => loadTasks(community))), { immediate: true });
const elsewhere = computed(() =>
  otherEstates.value
    .map((other) => ({ ...other, lines: listTasks(other, isDue) }))
    .filter(({ lines }) => lines.length > 0),
);
</script>

<template>
  <h1 class="unseen">{{ say(T.heading) }}</h1>
  <PageActions>
    <span class="soft today-date">{{ say(date) }}</span>
    <EstateActions
      v-if="estate && list && !onlyPoll && isInGroup(estate) && !estate.rehearsal_of"
      :community="estate.community"
      :list="list"
    />
  </PageActions>
  <SystemAlert v-if="session.me?.operator" />
  <p v-else-if="service.isDesktop" class="panel">{{ say(BACKUP_REMINDER) }}</p>
  <template v-if="estate">
    <ProblemNote v-if="problem" :problem="problem" @again="loadWork" />
    <p v-else-if="isFollowingUp" role="status">{{ say(W.waiting) }}</p>
    <PollToday v-else-if="onlyPoll" :key="`${onlyPoll.poll} ${onlyPoll.state}`" :estate="estate" :poll="onlyPoll" />
    <EstateToday v-else-if="list" :key="estate.community" :estate="estate" :list="list" />
  </template>
  <NextFrame v-else-if="session.me?.operator" :heading="say(T.noEstate)">
    <p>{{ say(T.noEstateHint) }}</p>
    <template #buttons
      ><RouterLink class="button main" :to="linkTo('new')">{{ say(T.newCommunity) }}</RouterLink></template
    >
  </NextFrame>
  <p v-else-if="session.me?.offices" class="empty">{{ say(T.noEstate) }}</p>
  <HandedOver v-else-if="!session.me?.company_of"><p class="empty">{{ say(T.noRole) }}</p></HandedOver>
  <CompanyIssues v-if="session.me?.company_of" />
  <section v-if="elsewhere.length > 0" class="card task-card">
    <header
      ><h2>{{ say(T.elsewhere) }}</h2><p v-if="work?.next">{{ say(PARTIAL_LIST_NOTE) }}</p></header
    >
    <template v-for="{ community, name, lines } in elsewhere" :key="community">
      <h3 lang="zh-CN">{{ name }}</h3>
      <TaskLines :tasks="lines" />
    </template>
  </section>
</template>
