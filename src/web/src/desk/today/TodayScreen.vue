<script setup lang="ts">
/** 今天: the chosen estate and poll at a glance, and below them what waits elsewhere. */
import { computed, defineAsyncComponent } from 'vue';
import { said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import { serviceNow } from '../../base/service.ts';
import { linkTo } from '../link.ts';
import PageActions from '../parts/PageActions.vue';
import { mayOpen } from '../road/access.ts';
import { dayAt, nameDay, weekdayOf } from '../road/dates.ts';
import NextFrame from '../road/NextFrame.vue';
import { session } from '../session.ts';
import SystemAlert from '../system/SystemAlert.vue';
import { isInGroup, isOnlySupervised, rolesIn, usePlace, work } from '../work.ts';
import EstateToday from './EstateToday.vue';
import PollToday from './PollToday.vue';
import TaskLines from './TaskLines.vue';
import { listTasks } from './tasks.ts';
import { T, WEEKDAYS } from './words.ts';

const CompanyIssues = defineAsyncComponent(() => import('../issues/CompanyIssues.vue'));
const RunningLists = defineAsyncComponent(() => import('../lists/RunningLists.vue'));

const { community: estate, poll } = usePlace();
const date = computed(() => {
  const today = dayAt(serviceNow());
  const [name, weekday = said('', '')] = [nameDay(today), WEEKDAYS[weekdayOf(today)]];
  return said(`${name.zh} 星期${weekday.zh}`, `${weekday.en} ${name.en}`);
});

const ONLY_SOME = said('小区很多，这里只列了一部分。', 'There are many estates; these are only some of them.');
/** The other estates and polls in which something waits. */
const elsewhere = computed(() =>
  (work.value?.communities ?? [])
    .filter((other) => other === estate.value || !isOnlySupervised(other))
    .flatMap(({ community, name, tasks, duties, polls }) => [
      { id: community, name, tasks: listTasks(community, tasks, [], serviceNow(), duties) },
      ...polls.map((other) => ({ id: other.poll, name: `${name} · ${other.title}`, tasks: listTasks(community, [], [other], serviceNow()) })),
    ])
    .filter(({ id, tasks }) => tasks.length > 0 && id !== estate.value?.community && id !== poll.value?.poll),
);
</script>

<template>
  <h1 class="unseen">{{ say(T.heading) }}</h1>
  <PageActions>
    <span class="soft">{{ say(date) }}</span>
    <RouterLink
      v-if="estate && isInGroup(estate) && ['published', 'final'].includes(poll?.state ?? '')"
      class="small-button"
      :to="linkTo('polls/new', estate.community)"
      >{{
        say(T.nextVote)
      }}</RouterLink
    >
  </PageActions>
  <SystemAlert v-if="session.me?.operator" />
  <RunningLists v-if="estate && mayOpen('lists', rolesIn(estate))" :key="estate.community" :community="estate.community" />
  <PollToday v-if="estate && poll" :key="`${poll.poll} ${poll.state}`" :estate="estate" :poll="poll" />
  <EstateToday v-else-if="estate" :estate="estate" />
  <NextFrame v-else-if="session.me?.operator" :heading="say(T.noEstate)">
    <p>{{ say(T.noEstateHint) }}</p>
    <template #buttons><RouterLink class="button main" :to="linkTo('new')">{{ say(T.newCommunity) }}</RouterLink></template>
  </NextFrame>
  <p v-else-if="session.me?.offices" class="empty">{{ say(T.noEstate) }}</p>
  <p v-else-if="!session.me?.company_of" class="empty">{{ say(T.noRole) }}</p>
  <CompanyIssues v-if="session.me?.company_of" />
  <section v-if="elsewhere.length > 0" class="card task-card">
    <header
      ><h2>{{ say(T.elsewhere) }}</h2><p v-if="work?.next">{{ say(ONLY_SOME) }}</p></header
    >
    <template v-for="{ id, name, tasks } in elsewhere" :key="id">
      <h3 lang="zh-CN">{{ name }}</h3>
      <TaskLines :tasks="tasks" />
    </template>
  </section>
</template>
