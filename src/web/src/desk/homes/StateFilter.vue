<script setup lang="ts">
/** Counts the homes in each state. Each count is a link that filters the list. */
import { computed } from 'vue';
import { useRoute } from 'vue-router';
import { count } from '../../base/figures.ts';
import { STATES } from '../../doors/words.ts';
import { t, type Bilingual } from '../../i18n/index.ts';
import type { Filter, Home, Summary } from './homes.ts';
import { MARKS, TEXTS } from './words.ts';

interface Choice {
  readonly name: Bilingual;
  readonly homes: number;
  readonly state?: Filter['state'];
  readonly mark?: Filter['mark'];
}

const { summary, filter } = defineProps<{ summary: Summary; filter: Filter }>();
const route = useRoute();

const byState = (state: Home['state']): Choice => ({ name: STATES[state], homes: summary.states[state] ?? 0, state });
const byMark = (mark: Home['marks'][number]): Choice => ({ name: MARKS[mark], homes: summary.marks[mark] ?? 0, mark });

/** Owners who live elsewhere have their own checkbox, which combines with a state. */
const keptMark = computed(() => (filter.mark === 'away' ? filter.mark : undefined));

function isCurrent({ state, mark }: Choice): boolean {
  if (mark) return mark === filter.mark;
  return state ? state === filter.state : !filter.state && filter.mark === keptMark.value;
}

const groups = computed(() => {
  const total = Object.values(summary.states).reduce((sum, homes) => sum + homes, 0);
  const done = (['seen_at_box', 'took_part'] as const).map(byState);
  const open: Choice = {
    name: summary.participation === 'shown' ? TEXTS.open : TEXTS.maybeOpen,
    homes: done.reduce((rest, { homes }) => rest - homes, total),
    state: 'open',
  };
  const forStaff = [
    ...(['in_review', 'wants_paper', 'photo_rejected', 'needs_call'] as const).map(byState),
    ...(['hindered', 'void_paper', 'requested', 'wished', 'undelivered'] as const).map(byMark),
  ];
  // The state `waiting` is left out, because the mark `undelivered` lists the homes that need a delivery.
  const forOwners = (['delivered', 'registered', 'has_paper'] as const).map(byState);

  const keepUsed = (choices: Choice[]): Choice[] => choices.filter((one) => one.homes > 0 || isCurrent(one));
  return [
    { heading: undefined, choices: [{ name: TEXTS.all, homes: total }, open] as Choice[] },
    { heading: TEXTS.forStaff, choices: keepUsed(forStaff) },
    { heading: TEXTS.forOwners, choices: keepUsed(forOwners) },
    { heading: TEXTS.done, choices: keepUsed(done) },
  ].filter(({ choices }) => choices.length > 0);
});
</script>

<template>
  <nav class="card home-states" :aria-label="t(TEXTS.filters)">
    <template v-for="({ heading, choices }, index) in groups" :key="index">
      <h2 v-if="heading">{{ t(heading) }}</h2>
      <RouterLink
        v-for="choice in choices"
        :key="choice.name.en"
        :to="{ query: { ...route.query, state: choice.state, mark: choice.mark ?? keptMark } }"
        :aria-current="isCurrent(choice) ? 'true' : undefined"
        replace
      >
        <span class="grow">{{ t(choice.name) }}</span>
        <span :class="{ badge: heading === TEXTS.forStaff && choice.homes > 0 }">{{ count(choice.homes) }}</span>
      </RouterLink>
    </template>
  </nav>
</template>
