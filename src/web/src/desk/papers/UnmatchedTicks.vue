<script setup lang="ts">
/** Shows the tellers which ticked flats have no envelope, while they can still look for it. */
import { computed, watch } from 'vue';
import { room } from '../../base/figures.ts';
import { useQuery, type Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import { linkTo } from '../link.ts';
import type { PollPath } from '../parts/place.ts';
import { listed } from '../words.ts';
import { UNMATCHED } from './words.ts';

const { path, boxes } = defineProps<{ path: PollPath; boxes: Schema<'Boxes'> }>();

const unmatchedQuery = useQuery(() =>
  api.GET('/api/v1/communities/{community}/polls/{poll}/ticks/unmatched', { params: { path } }),
);
const stage = computed(() => unmatchedQuery.value?.stage);
const flats = computed(() => (unmatchedQuery.value?.flats ?? []).map(({ address }) => room(address)));

// The query reads the whole roll, so it must not follow every scan.
watch(
  () => boxes.boxes?.map(({ state, seal, proposal }) => `${state} ${(seal ?? proposal)?.envelopes}`).join(),
  () => unmatchedQuery.again(),
);
</script>

<template>
  <p v-if="stage === 'entering'" class="hint">
    {{ t(UNMATCHED.enterLast) }}
    <RouterLink :to="linkTo('homes?state=open', path.community, path.poll)">{{ t(UNMATCHED.toHomes) }}</RouterLink>
  </p>
  <section v-else-if="stage === 'boxes_emptied' && flats.length > 0" class="card unmatched-ticks">
    <h2>{{ t(UNMATCHED.heading(flats.length)) }}</h2>
    <p><b>{{ t(listed(flats)) }}</b></p>
    <p>{{ t(UNMATCHED.how) }}</p>
  </section>
</template>
