<script setup lang="ts">
/** Stages that come one after another, each with whether it is done. */
import { Check, Ellipsis } from 'lucide';
import type { Said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import { W } from '../words.ts';

defineProps<{
  stages: readonly {
    readonly name: Said;
    readonly isDone: boolean /** Says more than done or not. */;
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
