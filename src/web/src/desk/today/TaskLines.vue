<script setup lang="ts">
/** Lists open tasks, each with a button that opens the screen for it. */
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import { labelled } from '../words.ts';
import type { TaskLine } from './tasks.ts';
import TickButton from './TickButton.vue';
import './today.css';

defineProps<{ tasks: readonly TaskLine[] }>();
</script>

<template>
  <ul class="list tasks">
    <li v-for="(task, index) in tasks" :key="index">
      <span class="tile" :class="task.tone"><AppIcon :icon="task.icon" /></span>
      <div class="grow" :class="{ 'beside-two': task.tick }">
        <b>{{ say(task.name) }}</b>
        <p v-for="hint in task.hints" :key="hint.en">{{ say(hint) }}</p>
      </div>
      <span v-if="task.due" class="tag" :class="task.tone">{{ say(task.due) }}</span>
      <RouterLink v-if="task.button" class="small-button" :to="task.button.to" :aria-label="say(labelled(task.button.name, task.name))">{{
        say(task.button.name)
      }}</RouterLink>
      <TickButton v-if="task.tick" :path="task.tick" :name="task.name" />
    </li>
  </ul>
</template>
