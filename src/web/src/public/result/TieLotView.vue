<script setup lang="ts">
/** Shows a tie-breaking draw, which was announced before its seed was known, and repeats it on this device. */
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import LotPart from '../parts/LotPart.vue';
import { lotHolds } from './lot.ts';
import type { Committee } from './shape.ts';
import { TIE_LOT } from './words.ts';

defineProps<{ lot: Schema<'TieLot'>; item: Committee }>();
</script>

<template>
  <section class="card tie-lot" aria-labelledby="tie-lot">
    <h3 id="tie-lot">{{ t(TIE_LOT.title) }}</h3>
    <p>
      {{ t(TIE_LOT.among) }}<span lang="zh-CN">{{ lot.entrants.join('、') }}</span>
    </p>
    <template v-for="(one, index) in lot.settled ?? []" :key="index">
      <p v-if="one.seats.length > 0">
        <b>
          {{ t(TIE_LOT.seats) }}<span lang="zh-CN">{{ one.seats.join('、') }}</span>
        </b>
      </p>
      <p v-if="one.alternates.length > 0">
        {{ t(TIE_LOT.alternates) }}<span lang="zh-CN">{{ one.alternates.join('、') }}</span>
      </p>
    </template>
    <LotPart :lot="lot" :same="lotHolds(lot, item)" />
  </section>
</template>
