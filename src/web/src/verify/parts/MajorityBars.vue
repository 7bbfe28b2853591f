<script setup lang="ts">
/** People and area side by side, each as a figure and as a bar with the law's mark. */
import { computed } from 'vue';
import type { Said } from '../../audit/said.ts';
import { people } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import ShareMeter from '../../base/parts/ShareMeter.vue';
import type { Votes } from '../edition.ts';
import { area, share, toRange } from '../figures.ts';

const { part, whole } = defineProps<{
  part: Votes;
  whole: Votes;
  /** Where the mark stands, from 0 to 1. */
  needed?: number | undefined;
  label?: Said;
  pale?: boolean;
}>();

function toSide(words: Said, own: Votes['area'], all: Votes['area']) {
  const [ownRange, allRange] = [toRange(own), toRange(all)];
  const divide = (a: bigint, b: bigint): number => (b > 0n ? Number(a) / Number(b) : 0);
  return { words, percent: share(own, all), least: divide(ownRange.least, allRange.most), most: divide(ownRange.most, allRange.least) };
}

const sides = computed(() => [
  toSide(people(Number(part.people)), part.people, whole.people),
  toSide(area(part.area), part.area, whole.area),
]);
</script>

<template>
  <div class="bars">
    <div v-if="label" class="soft">{{ say(label) }}</div>
    <div v-for="({ words, percent, least, most }, index) in sides" :key="index">
      <span>{{ say(words) }}</span> <b>{{ percent }}</b>
      <ShareMeter :part="least" :most="most" :whole="1" :needed="needed" :pale="pale" />
    </div>
  </div>
</template>
