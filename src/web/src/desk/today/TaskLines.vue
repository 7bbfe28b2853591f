<script setup lang="ts">
/** A list of tasks, each with its date and button. */
import TaskRow from './TaskRow.vue';
import type { TaskLine } from './tasks.ts';
import './today.css';

defineProps<{
  tasks: readonly TaskLine[];
  /** Highlights the first row as the page's main action. */
  isFirstLarge?: boolean;
  /** Limits each explanation to one line, and folds the rest away. */
  isBrief?: boolean;
  /** The poll that the screen is about. Its title is omitted from the rows. */
  poll?: string | undefined;
}>();
defineSlots<{
  /** Replaces the button of the rows for which it renders something. */ button?(props: { line: TaskLine }): unknown;
}>();
</script>

<template>
  <ul class="list tasks">
    <TaskRow
      v-for="(line, index) in tasks"
      :key="line.task.key"
      :line="line"
      :is-large="isFirstLarge && index === 0"
      :is-brief="isBrief"
      :poll="poll"
    >
      <slot name="button" :line="line" />
    </TaskRow>
  </ul>
</template>
