<script setup lang="ts">
/** Shows the result in one sentence, next to the turnout. */
import { Check, TriangleAlert } from 'lucide';
import { area, people, shortPercent } from '../../base/figures.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import ShareMeter from '../../base/parts/ShareMeter.vue';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import type { Verdict } from './verdict.ts';
import { W as TEXTS } from './words.ts';

defineProps<{ verdict: Verdict; participation: Pick<Schema<'Participation'>, 'took_part' | 'entitled'> }>();
const SIDES = [
  { side: 'people', name: TEXTS.tookPart, words: people },
  { side: 'area', name: TEXTS.area, words: area },
] as const;
</script>

<template>
  <section class="card result-verdict" :class="`is-${verdict.tone}`">
    <div class="sentence">
      <span class="tile" :class="verdict.tone === 'good' ? 'solid' : 'lamp'">
        <AppIcon :icon="verdict.tone === 'good' ? Check : TriangleAlert" />
      </span>
      <div class="grow">
        <!-- Wrap the Chinese sentence between clauses, never between a number and its noun. -->
        <h2 :aria-label="t(verdict.headline)">
          <span v-for="clause in t(verdict.headline).match(/\P{P}+\p{P}*\s*/gu)" :key="clause">{{ clause }}</span>
        </h2>
        <p>{{ t(verdict.detail) }}</p>
      </div>
    </div>
    <div class="quorum small">
      <div v-for="{ side, name, words } in SIDES" :key="side">
        <p class="row">
          {{ t(name) }}
          {{ t(words(participation.took_part[side])) }}
          <b class="end">{{ shortPercent(participation.took_part[side], participation.entitled[side]) }}</b>
        </p>
        <ShareMeter
          :part="participation.took_part[side]"
          :whole="participation.entitled[side]"
          :needed="(participation.entitled[side] * 2) / 3"
        />
      </div>
    </div>
  </section>
</template>
