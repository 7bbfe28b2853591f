<script setup lang="ts">
/** The votes tab: running polls and lists, followed by past decisions. */
import { ChevronRight } from 'lucide';
import { computed, ref } from 'vue';
import { said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import { TAB_NAMES } from '../../base/tabs.ts';
import type { Estate } from '../estate.ts';
import DecisionCard from './DecisionCard.vue';
import RunningThings from './RunningThings.vue';

/** Kept small, because each decision needs its own request. */
const DECISIONS_PER_PAGE = 5;

const { estate } = defineProps<{ estate: Estate; subpath: string }>();
const shownCount = ref(DECISIONS_PER_PAGE);
const decidedPolls = computed(() =>
  estate.polls.filter(({ state }) => ['published', 'final', 'filed'].includes(state)),
);
const cancelled = computed(() => estate.polls.filter(({ state }) => state === 'cancelled'));

const T = {
  noVotes: said('业主大会还没有在这里表决过。', 'The assembly has not voted here yet.'),
  showMore: said('看更早的表决', 'Earlier polls'),
  cancelled: said('已取消的表决', 'Cancelled polls'),
};
</script>

<template>
  <h1 tabindex="-1">{{ say(TAB_NAMES.votes) }}</h1>
  <p v-if="estate.polls.length === 0" class="card">{{ say(T.noVotes) }}</p>
  <RunningThings :estate="estate" />
  <DecisionCard v-for="poll in decidedPolls.slice(0, shownCount)" :key="poll.id" :poll="poll" />
  <button
    v-if="decidedPolls.length > shownCount"
    type="button"
    class="button"
    @click="shownCount += DECISIONS_PER_PAGE"
    >{{
      say(T.showMore)
    }}</button
  >
  <FoldPart v-if="cancelled.length > 0" :title="say(T.cancelled)">
    <a v-for="{ id, title } in cancelled" :key="id" class="go" :href="`/p/${id}`"
      ><span class="grow" lang="zh-CN">{{ title }}</span><AppIcon :icon="ChevronRight" /></a
    >
  </FoldPart>
</template>
