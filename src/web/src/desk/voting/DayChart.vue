<script setup lang="ts">
/** Charts cumulative daily turnout against the two-thirds quorum, with an equivalent table for screen readers. */
import { computed } from 'vue';
import { count, people } from '../../base/figures.ts';
import { large } from '../../base/size.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { twoThirds } from '../../public/turnout/quorum.ts';
import { omitYear } from '../calendar.ts';
import TableHead from '../parts/TableHead.vue';
import { dayOfMonth, nameDay } from '../timeline/dates.ts';
import { DESK_TEXTS, labelled } from '../words.ts';
import { forecastTotals, PACE_DAYS, type Day } from './days.ts';
import { CHART, describeForecast, ESTIMATE, neededEachDay } from './words.ts';

const { days, entitled, today, hasTicks } = defineProps<{
  days: readonly Day[];
  entitled: number;
  /** Set only while voting is open. */
  today: number | undefined;
  /** Whether the totals include homes that were seen at a box. */
  hasTicks?: boolean;
}>();

const needed = computed(() => twoThirds(entitled));
const daysSoFar = computed(() =>
  days.flatMap(({ day, total, added }) => (total === undefined || added === undefined ? [] : [{ day, total, added }])),
);
const missing = computed(() => needed.value - (daysSoFar.value[daysSoFar.value.length - 1]?.total ?? 0));

/** Staff enter several days' ticks at once, which would make the pace look too fast. */
const forecast = computed(() => (missing.value > 0 && !hasTicks ? forecastTotals(days, entitled) : []));
const forecastAt = (index: number): number | undefined => forecast.value[index - daysSoFar.value.length];
const finalForecast = computed(() => forecastAt(days.length - 1));

const axisMax = computed(() =>
  Math.max(1, needed.value, ...forecast.value, ...daysSoFar.value.map(({ total }) => total)),
);
const height = (value: number): string => `${(100 * value) / axisMax.value}%`;
const formatChange = (added: number): string => (added < 0 ? `−${count(-added)}` : `+${count(added)}`);

const pace = computed(() => {
  const daysLeft = days.length - daysSoFar.value.length + 1;
  return today !== undefined && missing.value > 0
    ? neededEachDay(daysLeft, Math.ceil(missing.value / daysLeft))
    : undefined;
});

/** The number of day labels that fit on a laptop screen. A phone fits a third as many. */
const MAX_LABELS = 18;
const WIDE_COLUMNS = 12;

function labelClass(index: number): string {
  const step = Math.ceil(days.length / MAX_LABELS);
  // Count from the latest day, so that it is always labelled.
  const distance = Math.abs(daysSoFar.value.length - 1 - index);
  if (distance % step !== 0) return 'unlabelled';
  return days.length > MAX_LABELS / 3 && distance % (3 * step) !== 0 ? 'wide-only' : '';
}

const abbreviateMonth = ({ zh, en }: Bilingual): Bilingual => bilingual(zh, en.replace(/([A-Z][a-z]{2})[a-z]+/, '$1'));

function labelOf(day: number, index: number): Bilingual {
  if (day === today) return DESK_TEXTS.today;
  if (index === days.length - 1) return CHART.closes;
  // The first label has the month, and is too wide for narrow columns.
  return index === 0 && days.length <= WIDE_COLUMNS && !large.value
    ? abbreviateMonth(omitYear(nameDay(day)))
    : bilingual(`${dayOfMonth(day)}日`, `${dayOfMonth(day)}`);
}
</script>

<template>
  <section class="card day-card">
    <header>
      <h2>{{ t(CHART.heading) }}</h2>
      <span v-if="hasTicks" class="tag">{{ t(ESTIMATE.label) }}</span>
      <p class="end" aria-hidden="true">
        <span class="legend">
          <b class="added" />{{ t(CHART.added) }}
        </span>
        <span class="legend">
          <b class="before" />{{ t(CHART.before) }}
        </span>
        <span v-if="finalForecast !== undefined" class="legend">
          <b class="forecast" />{{ t(CHART.forecast) }}
        </span>
      </p>
    </header>
    <p class="row small">
      <b class="quorum-key">{{ t(labelled(CHART.twoThirds, people(needed))) }}</b>
      <b v-if="pace" class="end is-warn">{{ t(pace) }}</b>
    </p>
    <div class="day-chart" aria-hidden="true">
      <div class="plot"><i :style="{ bottom: height(needed) }" /></div>
      <div v-for="({ day, total, added }, index) in days" :key="day" class="day" :class="labelClass(index)">
        <div
          v-if="total === undefined || added === undefined"
          class="column"
          :class="{ 'to-come': finalForecast === undefined }"
        >
          <template v-if="finalForecast !== undefined">
            <span class="total">{{ count(forecastAt(index) ?? 0) }}</span>
            <b class="forecast" :style="{ height: height(forecastAt(index) ?? 0) }" />
          </template>
        </div>
        <div v-else class="column">
          <span class="total" :class="{ 'on-dark': added > 0 && total - added < axisMax / 12 }">
            {{ count(total) }}
          </span>
          <b class="added" :style="{ height: height(Math.max(0, added)) }" />
          <b class="before" :style="{ height: height(total - Math.max(0, added)) }" />
        </div>
        <span :class="{ strong: day === today }">{{ t(labelOf(day, index)) }}</span>
        <span v-if="added !== undefined">{{ formatChange(added) }}</span>
      </div>
    </div>
    <p v-if="finalForecast !== undefined" class="soft small">
      {{ t(describeForecast(PACE_DAYS, finalForecast, needed - finalForecast)) }}
    </p>
    <p v-else-if="hasTicks" class="soft small">{{ t(ESTIMATE.byEntryDay) }}</p>
    <div class="unseen">
      <table>
        <caption>
          {{ t(CHART.heading) }}
        </caption>
        <TableHead :headings="[CHART.day, CHART.added, CHART.total]" />
        <tbody>
          <tr v-for="{ day, total, added } in daysSoFar" :key="day">
            <th scope="row">{{ t(nameDay(day)) }}</th>
            <td>{{ formatChange(added) }}</td>
            <td>{{ count(total) }}</td>
          </tr>
        </tbody>
      </table>
    </div>
  </section>
</template>
