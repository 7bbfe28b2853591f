<script setup lang="ts">
/** Shows one answer's share of the people and of the area, as two bars with figures. */
import { area, people, shortPercent } from '../../base/figures.ts';
import ShareMeter from '../../base/parts/ShareMeter.vue';
import { langOf, t, type Bilingual } from '../../i18n/index.ts';
import type { Totals } from './list.ts';

defineProps<{ name: Bilingual; part: Totals['answered']; whole: Totals['answered']; pale?: boolean }>();
const MEASURES = [
  ['people', people],
  ['area', area],
] as const;
</script>

<template>
  <div class="share-row">
    <h3 :lang="langOf(name)">{{ t(name) }}</h3>
    <div v-for="[ measure, format ] in MEASURES" :key="measure" class="small">
      <p class="row spread">
        <span>{{ t(format(part[measure])) }}</span> <b>{{ shortPercent(part[measure], whole[measure]) }}</b>
      </p>
      <ShareMeter :part="part[measure]" :whole="whole[measure]" :pale="pale" />
    </div>
  </div>
</template>
