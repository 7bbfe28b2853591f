<script setup lang="ts">
/** A semicircular gauge of turnout by owners or by area, with a mark at two thirds. The boxes are lighter. */
import { t } from '../../i18n/index.ts';
import type { StaffSide } from '../voting/estimate.ts';
import { TEXTS } from './words.ts';

const { side } = defineProps<{ side: StaffSide }>();
const RADIUS = 76;

function drawArc(part: number): string {
  const angle = side.whole > 0 ? (Math.PI * part) / side.whole : 0;
  return `M24 100A${RADIUS} ${RADIUS} 0 0 1 ${100 - RADIUS * Math.cos(angle)} ${100 - RADIUS * Math.sin(angle)}`;
}
</script>

<template>
  <div class="gauge">
    <svg viewBox="0 0 200 104" role="img" :aria-label="`${t(side.name)} ${side.share}`">
      <path class="whole" d="M24 100A76 76 0 0 1 176 100" />
      <path v-if="side.part > side.recorded" class="boxes" :d="drawArc(side.part)" />
      <path class="part" :d="drawArc(side.recorded)" />
      <path class="mark" d="M132.5 43.7L144.5 22.9" />
      <text class="needed" x="172" y="16">{{ t(TEXTS.twoThirds) }}</text>
      <text x="100" y="66">{{ t(side.name) }}</text>
      <text class="figure" x="100" y="98">{{ side.share }}</text>
    </svg>
    <p class="soft small">{{ t(side.figures) }}</p>
    <p><b :class="side.isEnough ? 'is-good' : 'is-warn'">{{ t(side.gap) }}</b></p>
  </div>
</template>
