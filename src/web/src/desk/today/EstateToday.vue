<script setup lang="ts">
/** The Today screen of an estate in which the user has no poll. It shows the first steps as a checklist. */
import { computed } from 'vue';
import type { Schema } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import { serviceNow } from '../../base/service.ts';
import { dayNamed } from '../calendar.ts';
import { listPlanned } from '../road/dates.ts';
import DatesCard from '../road/DatesCard.vue';
import NextFrame from '../road/NextFrame.vue';
import { isInGroup, rolesIn } from '../work.ts';
import EstateWork from './EstateWork.vue';
import { isFirstStep, listFirstSteps } from './first-steps.ts';
import LastPoll from './LastPoll.vue';
import TaskCard from './TaskCard.vue';
import TaskLines from './TaskLines.vue';
import { listTasks } from './tasks.ts';
import { groupUntil, T } from './words.ts';

const { estate } = defineProps<{ estate: Schema<'CommunityWork'> }>();
const steps = computed(() => listFirstSteps(estate, rolesIn(estate), serviceNow()));
const next = computed(() => steps.value.find(({ kind, button }) => button && kind !== 'rehearsal'));
const tasks = computed(() =>
  listTasks(
    estate.community,
    estate.tasks.filter((task) => !isFirstStep(task)),
    [],
    serviceNow(),
    estate.duties,
  ),
);
</script>

<template>
  <!-- Duties with a due date come before the suggestion to start a vote. -->
  <TaskCard v-if="estate.duties" :tasks="tasks" />
  <template v-if="next?.button">
    <NextFrame :heading="say(next.name)" :when="estate.group_until && say(groupUntil(dayNamed(estate.group_until)))">
      <p v-for="hint in next.hints" :key="hint.en">{{ say(hint) }}</p>
      <template #buttons><RouterLink class="button main" :to="next.button.to">{{ say(next.button.name) }}</RouterLink></template>
    </NextFrame>
    <section v-if="steps.length > 1" class="card task-card">
      <header><h2>{{ say(T.firstSteps) }}</h2></header>
      <TaskLines :tasks="steps" />
    </section>
  </template>
  <p v-else-if="estate.roles.length === 0" class="empty">{{ say(T.onlyOperator) }}</p>
  <LastPoll v-else :key="estate.community" :community="estate.community" :roles="rolesIn(estate)" />
  <TaskCard v-if="tasks.length > 0 && !estate.duties" :tasks="tasks" />
  <EstateWork v-if="isInGroup(estate) && !estate.rehearsal_of" :estate="estate" />
  <DatesCard v-if="estate.plan" :milestones="listPlanned(estate.plan).milestones" />
</template>
