<script setup lang="ts">
/** 待办: the reader's tasks. Those of colleagues, and those that were marked as done, are folded. */
import { ChevronDown, CircleCheck } from 'lucide';
import { computed, ref } from 'vue';
import type { Schema } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import { isDue, tasksOf } from '../work.ts';
import DoneTasks from './DoneTasks.vue';
import TaskLines from './TaskLines.vue';
import type { TaskLine } from './tasks.ts';
import { countOthers, countTasks, T } from './words.ts';

const { estate, tasks } = defineProps<{
  estate: Schema<'CommunityWork'>;
  tasks: readonly TaskLine[];
  /** Set if the screen is about this poll and has its own filled card. */
  poll?: string;
}>();
const own = computed(() => tasks.filter(({ task }) => task.mine));
const others = computed(() => tasks.filter(({ task }) => !task.mine && task.urgency !== 'optional'));
const dueCount = computed(() => own.value.filter(({ task }) => isDue(task)).length);
const done = computed(() => tasksOf(estate)?.done ?? []);
const showsDone = ref(false);
</script>

<template>
  <section class="card task-card">
    <header>
      <h2>{{ say(T.tasks) }}</h2>
      <p v-if="own.length > 1">{{ say(countTasks(dueCount, own.length - dueCount, poll !== undefined)) }}</p>
      <button
        v-if="done.length > 0"
        type="button"
        class="task-more end"
        :aria-expanded="showsDone"
        @click="showsDone = !showsDone"
        >{{ say(T.done) }}<AppIcon :icon="ChevronDown" /></button
      >
    </header>
    <DoneTasks v-if="showsDone && done.length > 0" :community="estate.community" :done="done" />
    <TaskLines v-if="own.length > 0" :tasks="own" :is-first-large="!poll && dueCount > 0" :poll="poll" />
    <p v-else class="empty"><AppIcon :icon="CircleCheck" />{{ say(poll ? T.nothingElse : T.nothing) }}</p>
    <details v-if="others.length > 0" class="others-tasks" :open="own.length === 0">
      <summary>{{ say(countOthers(others.length)) }}</summary>
      <TaskLines :tasks="others" :poll="poll" />
    </details>
  </section>
</template>
