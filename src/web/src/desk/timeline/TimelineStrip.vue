<script setup lang="ts">
/** A horizontal timeline of a poll's stages with their actual or planned dates. */
import { Check } from 'lucide';
import { computed } from 'vue';
import { day } from '../../base/figures.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import type { Schema } from '../../base/query.ts';
import { serviceNow } from '../../base/service.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { omitYear } from '../calendar.ts';
import { DAY } from '../local-time.ts';
import { usePlace } from '../work.ts';
import { dayFrom, findFilingDay, findPeriodStart, nameDay } from './dates.ts';
import { isCounted, type Progress } from './progress.ts';
import './timeline.css';
import { formatApproximateDay, STOPS, TEXTS } from './words.ts';

const { progress, brief = false } = defineProps<{
  progress: Progress;
  /** Hides the minor stages, unless the poll is currently in one. */
  brief?: boolean;
}>();
const { taskList } = usePlace();
const MINOR_STAGES = ['draft', 'closed', 'final'];
/** Old dates include the year so that they are not mistaken for this year's. */
const isOld = (at: string | undefined): boolean => at !== undefined && serviceNow() - Date.parse(at) > 300 * DAY;

function dateOf({ state, reached_at: reached }: Schema<'RoadStop'>): Bilingual | undefined {
  const { id, meeting } = progress.poll;

  // Show the announced end even if the service closed voting later. Midnight counts as the previous day.
  const ended =
    state === 'closed' && meeting && progress.timeline.state !== 'cancelled'
      ? new Date(Date.parse(meeting.closes) - 1).toISOString()
      : undefined;
  const at =
    ended ??
    (reached && (findPeriodStart(progress.poll, state) ?? reached)) ??
    (state === 'open' && progress.timeline.state !== 'cancelled' ? meeting?.opens : undefined);

  if (state === 'open' && progress.timeline.expected_start)
    return formatApproximateDay(omitYear(nameDay(dayFrom(progress.timeline.expected_start))));
  if (at && state === 'open' && progress.timeline.start_delayed)
    return bilingual(`原定${omitYear(day(at)).zh}`, `was ${omitYear(day(at)).en}`);
  if (at) return isOld(at) ? day(at) : omitYear(day(at));

  const stage = progress.timeline.plan.find((planned) => planned.state === (state === 'closed' ? 'open' : state));
  // After the count, the filing deadline comes from the filing task, if it exists yet.
  const filingDay = isCounted(progress.timeline.state) ? findFilingDay(id, taskList.value?.tasks ?? []) : stage?.until;
  const plannedDay = state === 'closed' ? stage?.until : (stage?.reviews_from ?? stage?.from);
  const date = state === 'filed' ? filingDay : plannedDay;
  if (date === undefined) return undefined;

  // Filing can be due before the result is final. That would look out of order here, so only the schedule shows it.
  if (
    state === 'filed' &&
    !brief &&
    progress.timeline.plan.some((planned) => planned.state === 'final' && planned.from > date)
  )
    return undefined;

  const label = omitYear(nameDay(dayFrom(date)));
  if (stage?.provisional) return bilingual(`暂定${label.zh}`, `${label.en}?`);
  if (state !== 'filed') return formatApproximateDay(label);

  // The filing deadline depends on the date of the count, so it is an estimate until then.
  const limit = bilingual(`${label.zh}前`, `by ${label.en}`);
  return isCounted(progress.timeline.state) ? limit : bilingual(`约${limit.zh}`, `by about ${label.en}`);
}

const stops = computed(() => {
  const { stops: all, state } = progress.timeline;
  const isUndecided = progress.poll.decided_nothing === true;
  return all
    .filter((stop) => !isUndecided || stop.state !== 'filed' || stop.reached_at !== undefined)
    .filter((stop) => !brief || stop.state === state || !MINOR_STAGES.includes(stop.state))
    .map((stop) => ({
      name: isUndecided && stop.state === 'final' ? TEXTS.ended : STOPS[stop.state],
      date: dateOf(stop),
      isCurrent: stop.state === state,
      isPast: stop.state !== state && stop.reached_at !== undefined,
    }));
});

/** Dates go next to the stage names only if they all fit. Provisional and old dates are too long. */
const fitsOneLine = computed(
  () =>
    brief &&
    !progress.timeline.plan.some(({ provisional }) => provisional) &&
    !progress.timeline.stops.some((stop) => isOld(stop.reached_at)),
);
</script>

<template>
  <ol class="road" :class="{ 'one-line': fitsOneLine }">
    <li
      v-for="{ name, date, isCurrent, isPast } in stops"
      :key="name.en"
      :class="{ past: isPast, here: isCurrent }"
      :aria-current="isCurrent ? 'step' : undefined"
    >
      <span class="dot"><AppIcon v-if="isPast" :icon="Check" /></span>
      <span class="name">{{ t(name) }}</span>{{ ' ' }}<small v-if="date">{{ t(date) }}</small>
    </li>
  </ol>
</template>
