<script setup lang="ts">
/** The community-wide Today screen: all pending tasks, followed by everything in progress. */
import { computed, defineAsyncComponent } from 'vue';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { dayNamed } from '../calendar.ts';
import { linkTo } from '../link.ts';
import { mayOpen } from '../screens.ts';
import { listPlanned } from '../timeline/dates.ts';
import DatesCard from '../timeline/DatesCard.vue';
import { rolesIn } from '../work.ts';
import TaskCard from './TaskCard.vue';
import { listTasks } from './tasks.ts';
import { describeGroupDeadline, TEXTS } from './words.ts';

const RunningCards = defineAsyncComponent(() => import('./RunningCards.vue'));

const { communityWork, list } = defineProps<{ communityWork: Schema<'CommunityWork'>; list: Schema<'EstateTasks'> }>();
const isNew = computed(() =>
  list.tasks.some(({ kind }) => ['chair_missing', 'roll_missing', 'poll_missing'].includes(kind)),
);
</script>

<template>
  <p v-if="communityWork.roles.length === 0 && list.tasks.length === 0" class="empty">{{ t(TEXTS.onlyOperator) }}</p>
  <template v-else>
    <TaskCard :community-work="communityWork" :tasks="listTasks(communityWork)" />
    <RunningCards
      v-if="list.polls.length + list.lists.length + list.meetings.length > 0"
      :heading="TEXTS.running"
      :community="communityWork.community"
      :polls="list.polls"
      :lists="list.lists"
      :meetings="list.meetings"
    />
    <p v-else-if="!isNew && communityWork.roles.length > 0" class="soft">
      {{ t(TEXTS.noPoll) }}
      <RouterLink v-if="mayOpen('filed', rolesIn(communityWork))" :to="linkTo('filed', communityWork.community)">
        {{ t(TEXTS.toFiled) }}
      </RouterLink>
    </p>
  </template>
  <template v-if="communityWork.plan && !list.committee">
    <p v-if="communityWork.group_until" class="panel">
      {{ t(describeGroupDeadline(dayNamed(communityWork.group_until))) }}
    </p>
    <DatesCard :milestones="listPlanned(communityWork.plan)" />
  </template>
</template>
