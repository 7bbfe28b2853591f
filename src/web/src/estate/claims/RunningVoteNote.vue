<script setup lang="ts">
/**
 * Warns that a current poll may still use the old number. Numbers are frozen between the announcement and the opening.
 */
import { CircleAlert } from 'lucide';
import { computed } from 'vue';
import { said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import { linkTo } from '../../public/place.ts';
import type { Estate } from '../estate.ts';

const { estate } = defineProps<{ estate: Estate }>();
const T = {
  open: said('已开始的投票，仍用旧号码', 'The current poll still uses your old number'),
  announced: said('已公告的投票，可能仍用旧号码', 'The upcoming poll may still use your old number'),
  paper: said('这次改用纸质选票', 'Vote on paper this time'),
  away: said('人在外地，这次怎么投', 'I am away: how to vote this time'),
};
const poll = computed(
  () =>
    estate.polls.find(({ state }) => state === 'open') ??
    estate.polls.find(({ state, never_began }) => state === 'announced' && !never_began),
);
</script>

<template>
  <div v-if="poll" class="note warn old-number">
    <AppIcon :icon="CircleAlert" />
    <div>
      <b>{{ say(poll.state === 'open' ? T.open : T.announced) }}</b>
      <a :href="linkTo('paper', poll.id)">{{ say(T.paper) }}</a>
      <a :href="linkTo('away', poll.id)">{{ say(T.away) }}</a>
    </div>
  </div>
</template>
