<script setup lang="ts">
/** People and area side by side, each as a figure and as a bar with the law's mark. */
import { computed } from 'vue';
import type { Weight } from '../../audit/outcome/weight.ts';
import type { Said } from '../../audit/said.ts';
import { area, people, shortPercent } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import ShareMeter from '../../base/parts/ShareMeter.vue';

const { part, whole } = defineProps<{
  part: Weight;
  whole: Weight;
  /** Where the mark stands, from 0 to 1. */
  needed?: number | undefined;
  label?: Said;
  pale?: boolean;
}>();

const sides = computed(() => [
  { own: Number(part.people), all: Number(whole.people), words: people },
  { own: Number(part.area), all: Number(whole.area), words: area },
]);
</script>

<template>
  <div class="bars">
    <div v-if="label" class="soft">{{ say(label) }}</div>
    <div v-for="({ own, all, words }, index) in sides" :key="index">
      <span>{{ say(words(own)) }}</span> <b>{{ shortPercent(own, all) }}</b>
      <ShareMeter :part="own" :whole="all" :needed="needed && all * needed" :pale="pale" />
    </div>
  </div>
</template>
