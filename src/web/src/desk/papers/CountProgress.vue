<script setup lang="ts">
/** Shows other staff who the tellers are, how far the count has got, and what they can do while they wait. */
import { computed } from 'vue';
import { t } from '../../i18n/index.ts';
import { linkTo } from '../link.ts';
import { useCommunity } from '../parts/place.ts';
import StageList from '../parts/StageList.vue';
import type { PaperOverview } from './papers.ts';
import TellerNames from './TellerNames.vue';
import { PROGRESS } from './words.ts';

const { overview } = defineProps<{ overview: PaperOverview }>();
const { community, id: poll } = overview.details;
const { isChair } = useCommunity();
const stages = computed(() => [
  { name: PROGRESS.open, isDone: overview.boxes.openings.length > 0 },
  { name: PROGRESS.count, isDone: overview.papers.agreed },
  { name: PROGRESS.seal, isDone: false },
]);
const OTHER_TASKS = [
  ['objections', PROGRESS.answer],
  ['notices', PROGRESS.post],
  ['staff', PROGRESS.replace],
] as const;
</script>

<template>
  <div class="grid halves">
    <section class="card">
      <header>
        <h2>{{ t(PROGRESS.heading) }}</h2>
        <p>{{ t(PROGRESS.how) }}</p>
      </header>
      <TellerNames :community="community" :poll="poll" />
      <StageList :stages="stages" />
    </section>
    <section v-if="isChair" class="card">
      <header><h2>{{ t(PROGRESS.meanwhile) }}</h2></header>
      <ul class="lines">
        <li v-if="!overview.details.paper_only">{{ t(PROGRESS.trustees) }}</li>
        <li v-if="overview.boxes.takes_entries">
          <RouterLink :to="linkTo('envelopes', community, poll)">{{ t(PROGRESS.standIn) }}</RouterLink>
        </li>
        <li v-for="[ path, name ] in OTHER_TASKS" :key="path">
          <RouterLink :to="linkTo(path, community, poll)">{{ t(name) }}</RouterLink>
        </li>
      </ul>
    </section>
  </div>
</template>
