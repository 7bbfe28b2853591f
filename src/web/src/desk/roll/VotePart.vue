<script setup lang="ts">
/** Shows a flat's voting weight, combined with any other flats that have the same owners. */
import { area } from '../../base/figures.ts';
import { t } from '../../i18n/index.ts';
import { bracketed } from '../words.ts';
import FlatLink from './FlatLink.vue';
import { addressOf } from './flats.ts';
import { flatsOf, type Voter } from './voters.ts';
import { FLAT_TEXTS, RULE, TEXTS, weight } from './words.ts';

defineProps<{ voter: Voter | undefined }>();
</script>

<template>
  <section class="card">
    <h2>{{ t(FLAT_TEXTS.countsAs) }}</h2>
    <p v-if="!voter">{{ t(FLAT_TEXTS.noWeight) }}</p>
    <template v-else>
      <p>
        <strong lang="zh-CN">{{ voter.name }}</strong>
        {{ ' ' }}
        <strong>{{ t(weight(flatsOf(voter))) }} · {{ t(area(voter.area_centi_m2)) }}</strong>
      </p>
      <template v-if="voter.units.length > 1">
        <ul class="flats">
          <li v-for="unit in voter.units" :key="addressOf(unit)">
            <FlatLink :flat="unit" />
            {{ ' ' }}
            <small v-if="!unit.counts">{{ t(bracketed(TEXTS.noArea)) }}</small>
          </li>
        </ul>
        <p v-if="flatsOf(voter) > 1" class="hint">{{ t(RULE) }}</p>
      </template>
    </template>
  </section>
</template>
