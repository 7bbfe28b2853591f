<script setup lang="ts">
/** The community-wide Today screen: all pending tasks, followed by everything in progress. */
import { computed, defineAsyncComponent } from 'vue';
import type { Schema } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import { dayNamed } from '../calendar.ts';
import { linkTo } from '../link.ts';
import { mayOpen } from '../road/access.ts';
import { listPlanned } from '../road/dates.ts';
import DatesCard from '../road/DatesCard.vue';
import { rolesIn } from '../work.ts';
import TaskCard from './TaskCard.vue';
import { listTasks } from './tasks.ts';
import { describeGroupDeadline, T } from './words.ts';

const RunningCards = defineAsyncComponent(() => import('./RunningCards.vue'));

const { estate, list } = defineProps<{ estate: Schema<'CommunityWork'>; list: Schema<'EstateTasks'> }>();
const isNew = computed(() =>
  list.tasks.some(({ kind }) => ['chair_missing', 'roll_missing', 'poll_missing'].includes(kind)),
);
</script>

<template>
  <p v-if="estate.roles.length === 0 && list.tasks.length === 0" class="empty">{{ say(T.onlyOperator) }}</p>
  <template v-else>
    <TaskCard :estate="estate" :tasks="listTasks(estate)" />
    <RunningCards
      v-if="list.polls.length + list.lists.length + list.meetings.length > 0"
      :community="estate.community"
      :polls="list.polls"
      :lists="list.lists"
      :meetings="list.meetings"
    />
    <p v-else-if="!isNew && estate.roles.length > 0" class="soft"
      >{{ say(T.noPoll) }}
      <RouterLink v-if="mayOpen('filed', rolesIn(estate))" :to="linkTo('filed', estate.community)">{{
        say(T.toFiled)
      }}</RouterLink></p
    >
  </template>
  <template v-if="estate.plan && !list.committee">
    <p v-if="estate.group_until" class="panel">{{ say(describeGroupDeadline(dayNamed(estate.group_until))) }}</p>
    <DatesCard :milestones="listPlanned(estate.plan).milestones" />
  </template>
</template>
