<script setup lang="ts">
/** Takes the place of the review while no nomination is open. It explains the stage and shows the published order. */
import { computed } from 'vue';
import { buildingOf } from '../../base/candidate.ts';
import { translateFlat } from '../../base/flat-label.ts';
import { hasPublicAddress } from '../../base/service.ts';
import { t, type Bilingual } from '../../i18n/index.ts';
import { linkTo } from '../link.ts';
import { findCommitteeItem, isPublished, isStrikePeriod, type Election, type Place } from './nominations.ts';
import StrikePart from './StrikePart.vue';
import { TEXTS } from './words.ts';

const { election } = defineProps<{ place: Place; election: Election; isChair: boolean }>();
defineEmits<{ changed: [] }>();

const isBeforeReviews = computed<boolean>(() => ['draft', 'roll_published'].includes(election.poll.state));
const published = computed(() => (isPublished(election) ? (findCommitteeItem(election.poll)?.candidates ?? []) : []));

const explanation = computed<Bilingual>(() => {
  if (isBeforeReviews.value) return TEXTS.notYet;

  switch (election.poll.state) {
    case 'nominating':
    case 'candidates_published':
      if (election.nominations.length > 0 || election.uncheckedForms.count) return TEXTS.choose;
      return hasPublicAddress() ? TEXTS.nobody : TEXTS.nobodyOnPaper;
    case 'cancelled':
      return TEXTS.cancelled;
    case 'closed':
    case 'counted':
    case 'published':
      return TEXTS.tooLateToStrike;
    default:
      return TEXTS.fixed;
  }
});
</script>

<template>
  <StrikePart v-if="isStrikePeriod(election.poll)" :poll="election.poll" :is-chair="isChair" @done="$emit('changed')" />
  <section v-else class="card">
    <template v-if="published.length > 0">
      <h2>{{ t(TEXTS.ballotOrder) }}</h2>
      <ol class="standing">
        <li v-for="(candidate, index) in published" :key="index">
          <span lang="zh-CN">{{ candidate.name }}</span> <small>{{ t(translateFlat(buildingOf(candidate))) }}</small>
        </li>
      </ol>
    </template>
    <div class="empty">
      <p>{{ t(explanation) }}</p>
      <RouterLink v-if="isBeforeReviews" class="button" :to="linkTo('', place.community, place.poll)">
        {{ t(TEXTS.toTimeline) }}
      </RouterLink>
    </div>
  </section>
</template>
