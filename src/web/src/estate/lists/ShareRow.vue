<script setup lang="ts">
/** One answer by people and by area, with its figures at the bars. */
import type { Said } from '../../audit/said.ts';
import { area, people, shortPercent } from '../../base/figures.ts';
import { langOf, say } from '../../base/lang.ts';
import ShareMeter from '../../base/parts/ShareMeter.vue';
import type { Totals } from './list.ts';

defineProps<{ name: Said; part: Totals['answered']; whole: Totals['answered']; pale?: boolean }>();
const SIDES = [
  ['people', people],
  ['area', area],
] as const;
</script>

<template>
  <div class="share-row">
    <h3 :lang="langOf(name)">{{ say(name) }}</h3>
    <div v-for="[side, format] in SIDES" :key="side" class="small">
      <p class="row spread"><span>{{ say(format(part[side])) }}</span> <b>{{ shortPercent(part[side], whole[side]) }}</b></p>
      <ShareMeter :part="part[side]" :whole="whole[side]" :pale="pale" />
    </div>
  </div>
</template>
