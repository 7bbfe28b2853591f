<script setup lang="ts">
/** Lists a sequence of stages with the status of each. */
import { Check, Ellipsis } from 'lucide';
import AppIcon from '../../base/parts/AppIcon.vue';
import { t, type Bilingual } from '../../i18n/index.ts';
import { DESK_TEXTS } from '../words.ts';

defineProps<{
  stages: readonly {
    readonly name: Bilingual;
    readonly isDone: boolean;
    /** Replaces the default status label. */
    readonly word?: Bilingual;
  }[];
}>();
</script>

<template>
  <ol class="list">
    <li v-for="{ name, isDone, word } in stages" :key="name.en">
      <span class="tile" :class="{ good: isDone }"><AppIcon :icon="isDone ? Check : Ellipsis" /></span>
      <span class="grow">{{ t(name) }}</span>
      <span class="tag" :class="{ good: isDone }">
        {{ t(word ?? (isDone ? DESK_TEXTS.done : DESK_TEXTS.notDone)) }}
      </span>
    </li>
  </ol>
</template>
