<script setup lang="ts">
/** The stages of a poll from left to right, with their days: as they were, or as they are planned. */
import { Check } from 'lucide';
import { computed } from 'vue';
import { said, type Said } from '../../audit/said.ts';
import type { Schema } from '../../base/asked.ts';
import { day, short } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import { serviceNow } from '../../base/service.ts';
import { DAY } from '../local-time.ts';
import { tasksOf, usePlace } from '../work.ts';
import { dayFrom, findFilingDay, findPeriodStart, nameDay } from './dates.ts';
import { isCounted, type Progress } from './progress.ts';
import './road.css';
import { aboutDay, STOPS, T } from './words.ts';

const { progress, brief = false } = defineProps<{
  progress: Progress /** Without the stages that pass by themselves. */;
  brief?: boolean;
}>();
const place = usePlace();
const MINOR = ['draft', 'closed', 'final'];
/** Without its year, a day of an old poll would be read as one of this year. */
const isOld = (at: string | undefined): boolean => at !== undefined && serviceNow() - Date.parse(at) > 300 * DAY;

function dateOf({ state, reached_at: reached }: Schema<'RoadStop'>): Said | undefined {
  const { id, meeting } = progress.poll;
  // The voting ends as announced, even if the service closes it later. An end at midnight belongs to the day before.
  const ended =
    state === 'closed' && meeting && progress.road.state !== 'cancelled'
      ? new Date(Date.parse(meeting.closes) - 1).toISOString()
      : undefined;
  const at =
    ended ??
    (reached && (findPeriodStart(progress.poll, state) ?? reached)) ??
    (state === 'open' && progress.road.state !== 'cancelled' ? meeting?.opens : undefined);
  if (state === 'open' && progress.road.expected_start)
    return aboutDay(short(nameDay(dayFrom(progress.road.expected_start))));
  if (at && state === 'open' && progress.road.start_delayed)
    return said(`原定${short(day(at)).zh}`, `was ${short(day(at)).en}`);
  if (at) return isOld(at) ? day(at) : short(day(at));
  const stage = progress.road.plan.find((one) => one.state === (state === 'closed' ? 'open' : state));
  // After the count the filing has the date of its task, if there is one yet.
  const filingDay = isCounted(progress.road.state)
    ? findFilingDay(id, tasksOf(place.community.value)?.tasks ?? [])
    : stage?.until;
  const plannedDay = state === 'closed' ? stage?.until : stage?.from;
  const date = state === 'filed' ? filingDay : plannedDay;
  if (date === undefined) return undefined;
  // The papers can be due before the result is final. Behind 生效 that day would read as a mistake; the calendar has it
  // in its place.
  if (state === 'filed' && !brief && progress.road.plan.some((one) => one.state === 'final' && one.from > date))
    return undefined;
  const named = short(nameDay(dayFrom(date)));
  if (stage?.provisional) return said(`暂定${named.zh}`, `${named.en}?`);
  if (state !== 'filed') return aboutDay(named);
  // The limit runs from the count, whose day is only expected until then.
  const limit = said(`${named.zh}前`, `by ${named.en}`);
  return isCounted(progress.road.state) ? limit : said(`约${limit.zh}`, `by about ${named.en}`);
}

const stops = computed(() => {
  const { stops: all, state } = progress.road;
  const isUndecided = progress.poll.decided_nothing === true;
  return all
    .filter((stop) => !isUndecided || stop.state !== 'filed' || stop.reached_at !== undefined)
    .filter((stop) => !brief || stop.state === state || !MINOR.includes(stop.state))
    .map((stop) => ({
      name: isUndecided && stop.state === 'final' ? T.ended : STOPS[stop.state],
      date: dateOf(stop),
      isHere: stop.state === state,
      isPast: stop.state !== state && stop.reached_at !== undefined,
    }));
});
/** Dates stand beside the names only where all of them have room: provisional and old ones have not. */
const fitsOneLine = computed(
  () =>
    brief &&
    !progress.road.plan.some(({ provisional }) => provisional) &&
    !progress.road.stops.some((stop) => isOld(stop.reached_at)),
);
</script>

<template>
  <ol class="road" :class="{ 'one-line': fitsOneLine }">
    <li
      v-for="{ name, date, isHere, isPast } in stops"
      :key="name.en"
      :class="{ past: isPast, here: isHere }"
      :aria-current="isHere ? 'step' : undefined"
    >
      <span class="dot"><AppIcon v-if="isPast" :icon="Check" /></span>
      <span class="name">{{ say(name) }}</span>{{ ' ' }}<small v-if="date">{{ say(date) }}</small>
    </li>
  </ol>
</template>
