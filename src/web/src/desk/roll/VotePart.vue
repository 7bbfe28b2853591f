<script setup lang="ts">
/** Shows a flat's voting weight, combined with any other flats that have the same owners. */
import { area, room } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import { bracketed } from '../words.ts';
import { addressOf, linkToFlat } from './flats.ts';
import { flatsOf, type Voter } from './voters.ts';
import { F, RULE, T, weight } from './words.ts';

defineProps<{ community: string; voter: Voter | undefined }>();
</script>

<template>
  <section class="card">
    <h2>{{ say(F.countsAs) }}</h2>
    <p v-if="!voter">{{ say(F.noWeight) }}</p>
    <template v-else>
      <p
        ><strong lang="zh-CN">{{ voter.name }}</strong>{{ ' '
        }}<strong>{{ say(weight(flatsOf(voter))) }} · {{ say(area(voter.area_centi_m2)) }}</strong></p
      >
      <template v-if="voter.units.length > 1">
        <ul class="flats">
          <li v-for="unit in voter.units" :key="addressOf(unit)">
            <RouterLink :to="linkToFlat(community, unit)">{{ say(room(unit)) }}</RouterLink>{{ ' '
            }}<small v-if="!unit.counts">{{ say(bracketed(T.noArea)) }}</small>
          </li>
        </ul>
        <p v-if="flatsOf(voter) > 1" class="hint">{{ say(RULE) }}</p>
      </template>
    </template>
  </section>
</template>
