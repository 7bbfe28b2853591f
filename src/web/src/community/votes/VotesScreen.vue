<script setup lang="ts">
/** The votes tab: running polls and lists, followed by past decisions. */
import { computed, ref } from 'vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import GoRow from '../../base/parts/GoRow.vue';
import { TAB_NAMES } from '../../base/tabs.ts';
import { bilingual, t } from '../../i18n/index.ts';
import type { Community } from '../community.ts';
import DecisionCard from './DecisionCard.vue';
import RunningThings from './RunningThings.vue';

/** Kept small, because each decision needs its own request. */
const DECISIONS_PER_PAGE = 5;

const { community } = defineProps<{ community: Community; subpath: string }>();
const shownCount = ref(DECISIONS_PER_PAGE);
const decidedPolls = computed(() =>
  community.polls.filter(({ state }) => ['published', 'final', 'filed'].includes(state)),
);
const cancelled = computed(() => community.polls.filter(({ state }) => state === 'cancelled'));

const TEXTS = {
  noVotes: bilingual('业主大会还没有在这里表决过。', 'The assembly has not voted here yet.'),
  showMore: bilingual('看更早的表决', 'Earlier polls'),
  cancelled: bilingual('已取消的表决', 'Cancelled polls'),
};
</script>

<template>
  <h1 tabindex="-1">{{ t(TAB_NAMES.votes) }}</h1>
  <p v-if="community.polls.length === 0" class="card">{{ t(TEXTS.noVotes) }}</p>
  <RunningThings :community="community" />
  <DecisionCard v-for="poll in decidedPolls.slice(0, shownCount)" :key="poll.id" :poll="poll" />
  <button
    v-if="decidedPolls.length > shownCount"
    type="button"
    class="button"
    @click="shownCount += DECISIONS_PER_PAGE"
  >
    {{ t(TEXTS.showMore) }}
  </button>
  <FoldPart v-if="cancelled.length > 0" :title="t(TEXTS.cancelled)">
    <GoRow v-for="{ id, title } in cancelled" :key="id" :href="`/p/${id}`">
      <span class="grow" lang="zh-CN">{{ title }}</span>
    </GoRow>
  </FoldPart>
</template>
