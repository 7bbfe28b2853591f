<script setup lang="ts">
/** Lists the owner registrations submitted for a flat. */
import { groupedSerial } from '../../base/figures.ts';
import { t } from '../../i18n/index.ts';
import { day } from '../calendar.ts';
import { linkToClaim, type Claim } from '../claims/claims.ts';
import { STATES } from '../claims/words.ts';
import { FLAT_TEXTS } from './words.ts';

defineProps<{ community: string; claims: readonly Claim[] }>();
</script>

<template>
  <section class="card">
    <h2>{{ t(FLAT_TEXTS.claims) }}</h2>
    <p v-if="claims.length === 0">{{ t(FLAT_TEXTS.noClaim) }}</p>
    <ul class="lines">
      <li v-for="claim in claims" :key="claim.id">
        <RouterLink :to="linkToClaim(community, claim)">{{ t(day(claim.created_at)) }}</RouterLink>
        {{ t(STATES[claim.state]) }}
        <small>{{ groupedSerial(claim.number) }}</small>
      </li>
    </ul>
  </section>
</template>
