<script setup lang="ts">
/** All states of the poll in order: which are done, where it is now, and the dates that are known. */
import { Check } from 'lucide';
import { computed } from 'vue';
import type { Said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import { day } from '../../base/figures.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import type { Poll } from '../poll.ts';
import { isUndecided, period, reached, stopsOf, type Stop } from '../states.ts';
import { ENDED, STATES, W } from '../words.ts';

const { poll } = defineProps<{ poll: Poll }>();

/** When the poll came to a state, or will. A period begins later than its step if its notice was hung later. */
function dateOf(stop: Stop): Said | undefined {
  const times: Partial<Record<Stop, string | undefined>> = {
    roll_published: period(poll, 'roll')?.began ?? poll.roll?.published_at,
    candidates_published: period(poll, 'candidates')?.began ?? poll.candidates?.published_at,
    announced: period(poll, 'notice')?.began ?? poll.meeting?.announced_at,
    open: poll.start_delayed ? undefined : period(poll, 'vote_window')?.began,
    // The first moment that is too late: the day before, where it is midnight.
    closed: poll.meeting && new Date(Date.parse(poll.meeting.closes) - 1).toISOString(),
    published: period(poll, 'result_comment')?.began,
  };
  const time = times[stop];
  return time === undefined ? undefined : day(time);
}

const stops = computed(() =>
  stopsOf(poll).map((stop) => ({
    stop,
    at: dateOf(stop),
    how: stop === poll.state && stop !== 'filed' ? ('here' as const) : reached(poll, stop) ? ('done' as const) : ('later' as const),
  })),
);
</script>

<template>
  <ol class="road">
    <li v-for="{ stop, at, how } in stops" :key="stop" :class="how" :aria-current="how === 'here' ? 'step' : undefined">
      <span class="dot"><AppIcon v-if="how === 'done'" :icon="Check" /></span>
      <span class="name">{{ say(stop === 'final' && isUndecided(poll) ? ENDED : (STATES[stop] as Said)) }}<span class="unseen">, {{ say(W[how]) }}</span></span>
      <span v-if="at" class="soft">{{ say(at) }}</span>
    </li>
  </ol>
</template>
