<script setup lang="ts">
/** Shows the flats in a stairwell, with one row per floor. */
import { t, type Bilingual } from '../i18n/index.ts';
import { goTo } from './place.ts';
import { groupByFloor, type Cell } from './stairs.ts';

defineProps<{ name: Bilingual; count: Bilingual; cells: readonly Cell[] }>();
</script>

<template>
  <div class="stair-head">
    <h1>{{ t(name) }}</h1>
    <b class="small" :class="cells.some(({ tone }) => tone === 'todo') ? 'is-warn' : 'is-good'">{{ t(count) }}</b>
  </div>
  <div v-for="floor in groupByFloor(cells)" :key="floor[0].room" class="floor">
    <button
      v-for="{ room, voter, word, tone } in floor"
      :key="`${voter}/${room}`"
      type="button"
      class="door"
      :class="tone"
      :disabled="voter === undefined"
      @click="voter !== undefined && goTo({ door: voter })"
    >
      <b lang="zh-CN">{{ room }}</b>
      {{ t(word) }}
    </button>
  </div>
</template>
