<script setup lang="ts">
/** Shows the result in one sentence, next to the turnout. */
import { Check, TriangleAlert } from 'lucide';
import type { Schema } from '../../base/asked.ts';
import { area, people, shortPercent } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import ShareMeter from '../../base/parts/ShareMeter.vue';
import type { Verdict } from './verdict.ts';
import { W } from './words.ts';

defineProps<{ verdict: Verdict; participation: Schema<'TookPart'> }>();
const SIDES = [
  { side: 'people', name: W.tookPart, words: people },
  { side: 'area', name: W.area, words: area },
] as const;
</script>

<template>
  <section class="card result-verdict" :class="`is-${verdict.tone}`">
    <div class="sentence">
      <span class="tile" :class="verdict.tone === 'good' ? 'solid' : 'lamp'"
        ><AppIcon :icon="verdict.tone === 'good' ? Check : TriangleAlert" /></span
      >
      <div class="grow">
        <!-- Wrap the Chinese sentence between clauses, never between a number and its noun. -->
        <h2 :aria-label="say(verdict.headline)"
          ><span v-for="clause in say(verdict.headline).match(/\P{P}+\p{P}*\s*/gu)" :key="clause">{{
            clause
          }}</span></h2
        >
        <p>{{ say(verdict.detail) }}</p>
      </div>
    </div>
    <div class="quorum small">
      <div v-for="{ side, name, words } in SIDES" :key="side">
        <p class="row">
          {{ say(name) }} {{ say(words(participation.took_part[side])) }}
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
