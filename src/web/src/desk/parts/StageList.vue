<script setup lang="ts">
/** Lists a sequence of stages with the status of each. */
import { Check, Ellipsis } from 'lucide';
import type { Said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import { W } from '../words.ts';

defineProps<{
  stages: readonly {
    readonly name: Said;
    readonly isDone: boolean;
    /** Replaces the default status label. */
    readonly word?: Said;
  }[];
}>();
</script>

<template>
  <ol class="list">
    <li v-for="{ name, isDone, word } in stages" :key="name.en">
      <span class="tile" :class="{ good: isDone }"><AppIcon :icon="isDone ? Check : Ellipsis" /></span>
      <span class="grow">{{ say(name) }}</span>
      <span class="tag" :class="{ good: isDone }">{{ say(word ?? (isDone ? W.done : W.notDone)) }}</span>
    </li>
  </ol>
</template>
