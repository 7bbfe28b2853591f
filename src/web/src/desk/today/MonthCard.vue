<script setup lang="ts">
/** A calendar of four weeks, starting with last week. It marks the poll's fixed or proposed dates. */
import { ChevronRight } from 'lucide';
import { computed } from 'vue';
import { short } from '../../base/figures.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import '../../base/styles/figures.css';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { dayOfMonth, nameDay, nameDayBriefly, weekdayOf, type Dates, type Milestone } from '../timeline/dates.ts';
import { formatApproximateDay, TEXTS as TIMELINE } from '../timeline/words.ts';
import { DESK_TEXTS } from '../words.ts';
import { TEXTS, WEEKDAYS } from './words.ts';

const { dates, today } = defineProps<{
  dates: Dates;
  today: number;
  /** The link to the screen with all dates. */
  to: string;
}>();

const DAYS_SHOWN = 28;

const firstDay = computed(() => today - weekdayOf(today) - 7);
const range = computed(() => {
  const from = short(nameDay(firstDay.value));
  const until = short(nameDay(firstDay.value + DAYS_SHOWN - 1));
  return bilingual(`${from.zh}至${until.zh}`, `${from.en} to ${until.en}`);
});

const cells = computed(() =>
  Array.from({ length: DAYS_SHOWN }, (_, index) => {
    const day = firstDay.value + index;
    const span = dates.spans.find((item) => item.first <= day && day <= item.last);
    const milestone = dates.milestones.find((item) => item.day === day);
    const spanEdges = {
      from: day === span?.first || weekdayOf(day) === 0,
      to: day === span?.last || weekdayOf(day) === 6,
    };
    return {
      day,
      kind: span?.kind,
      milestone,
      ends: spanEdges,
      note: milestone?.brief ?? (day === today ? DESK_TEXTS.today : undefined),
    };
  }),
);

const upcoming = computed(() => dates.milestones.filter(({ day }) => day >= today));
const firstLaterMilestone = computed(() => upcoming.value.find(({ day }) => day >= firstDay.value + DAYS_SHOWN));
const nameDayOf = ({ day, plan }: Milestone): Bilingual => (plan ? formatApproximateDay(nameDay(day)) : nameDay(day));
const KINDS = [
  ['voting', TEXTS.votingDays],
  ['posted', TEXTS.postedDays],
  ['expected', TEXTS.expectedDays],
] as const;
</script>

<template>
  <section class="card month-card">
    <header>
      <h2>{{ t(TEXTS.calendar) }}</h2>
      <p>{{ t(range) }}</p>
      <RouterLink class="end" :to="to">
        {{ t(TIMELINE.allDates) }}<AppIcon :icon="ChevronRight" />
      </RouterLink>
    </header>
    <div class="month" aria-hidden="true">
      <span v-for="name in WEEKDAYS" :key="name.en" class="weekday">{{ t(name) }}</span>
      <span
        v-for="{ day, kind, milestone, ends: spanEdges, note } in cells"
        :key="day"
        :class="[kind, spanEdges, { today: day === today, due: milestone }]"
        :title="milestone && t(milestone.name)"
      >
        {{ dayOfMonth(day) === 1 ? t(nameDayBriefly(day)) : dayOfMonth(day) }}<small v-if="note">{{ t(note) }}</small>
      </span>
    </div>
    <p aria-hidden="true">
      <template v-for="[ kind, name ] in KINDS" :key="kind">
        <span v-if="cells.some((cell) => cell.kind === kind)" class="legend">
          <b :class="kind" />{{ t(name) }}
        </span>
      </template>
      <span v-if="firstLaterMilestone" class="soft small">
        {{ t(nameDayOf(firstLaterMilestone)) }}
        {{ t(firstLaterMilestone.name) }}
      </span>
    </p>
    <ul class="unseen">
      <li v-for="entry in upcoming" :key="entry.name.en">{{ t(nameDayOf(entry)) }} {{ t(entry.name) }}</li>
    </ul>
  </section>
</template>
