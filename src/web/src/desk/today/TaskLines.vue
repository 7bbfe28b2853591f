<script setup lang="ts">
/** Tasks as rows of one line, each with its date and its button. */
import TaskRow from './TaskRow.vue';
import type { TaskLine } from './tasks.ts';
import './today.css';

defineProps<{
  tasks: readonly TaskLine[];
  /** The first row is the page's filled card. */
  isFirstLarge?: boolean | undefined;
  /** The poll that the screen is about, so that its rows need not name it. */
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
      :is-large="isFirstLarge === true && index === 0"
      :poll="poll"
    >
      <slot name="button" :line="line" />
    </TaskRow>
  </ul>
</template>
