<script setup lang="ts">
/**
 * Warns that a current poll may still use the old number. Numbers are frozen between the announcement and the opening.
 */
import { CircleAlert } from 'lucide';
import { computed } from 'vue';
import AppIcon from '../../base/parts/AppIcon.vue';
import { bilingual, t } from '../../i18n/index.ts';
import { linkTo } from '../../public/place.ts';
import type { Community } from '../community.ts';

const { community } = defineProps<{ community: Community }>();
const TEXTS = {
  open: bilingual('已开始的投票，仍用旧号码', 'The current poll still uses your old number'),
  announced: bilingual('已公告的投票，可能仍用旧号码', 'The upcoming poll may still use your old number'),
  paper: bilingual('这次改用纸质选票', 'Vote on paper this time'),
  away: bilingual('人在外地，这次怎么投', 'I am away: how to vote this time'),
};
const poll = computed(
  () =>
    community.polls.find(({ state }) => state === 'open') ??
    community.polls.find(({ state, never_began }) => state === 'announced' && !never_began),
);
</script>

<template>
  <div v-if="poll" class="note warn old-number">
    <AppIcon :icon="CircleAlert" />
    <div>
      <b>{{ t(poll.state === 'open' ? TEXTS.open : TEXTS.announced) }}</b>
      <a :href="linkTo('paper', poll.id)">{{ t(TEXTS.paper) }}</a>
      <a :href="linkTo('away', poll.id)">{{ t(TEXTS.away) }}</a>
    </div>
  </div>
</template>
