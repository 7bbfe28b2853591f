<script setup lang="ts">
/** Lists the results of the checks that run before a step is confirmed. */
import { CircleCheck, Info, TriangleAlert } from 'lucide';
import { computed } from 'vue';
import AppIcon from '../../base/parts/AppIcon.vue';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { listed } from '../words.ts';
import { withShortDays } from './dates.ts';
import './timeline.css';
import { describeWarning, type Warning } from './warnings.ts';
import { formatShortPeriodsWarning, TEXTS } from './words.ts';

const {
  warnings,
  against,
  reminder,
  refusal,
  shortened = [],
} = defineProps<{
  warnings: readonly Warning[];
  /** The warnings that apply to this step. */
  against: readonly Warning[];
  /** A note that needs no confirmation. */
  reminder?: Bilingual | undefined;
  /** The error from the step's dry run. */
  refusal?: string | undefined;
  /** Whether submitting the step failed. The form displays that error itself. */
  isRefused?: boolean;
  /** The legal periods that the step would cut short. */
  shortened?: readonly Bilingual[];
  /** Leaves out "All checks passed", which could contradict the remarks on a result. */
  hidesAllClear?: boolean;
}>();
const isEmpty = computed(() => warnings.length === 0 && shortened.length === 0 && !reminder && !refusal);
const otherWarnings = computed(() => warnings.filter((warning) => !against.includes(warning)));
</script>

<template>
  <section v-if="!hidesAllClear || !isEmpty" class="checks">
    <h3>{{ t(TEXTS.checks) }}</h3>
    <ul>
      <li v-for="{ code, words, advice } in against" :key="words.en" class="found">
        <AppIcon :icon="TriangleAlert" />
        <div>
          <b>{{ t(describeWarning({ code, words })) }}</b>
          <p v-if="advice">{{ t(advice) }}</p>
        </div>
      </li>
      <li v-if="refusal" class="found">
        <AppIcon :icon="TriangleAlert" />
        <b>{{ t(withShortDays(bilingual(refusal, refusal))) }}</b>
      </li>
      <li v-if="shortened.length > 0" class="is-warn">
        <AppIcon :icon="TriangleAlert" />{{ t(formatShortPeriodsWarning(listed(shortened))) }}
      </li>
      <li v-if="reminder" class="is-warn">
        <AppIcon :icon="Info" />{{ t(reminder) }}
      </li>
      <li
        v-else-if="against.length === 0 && !refusal && !isRefused && shortened.length === 0 && !hidesAllClear"
        class="passed"
      >
        <AppIcon :icon="CircleCheck" />{{ t(TEXTS.nothingFound) }}
      </li>
      <li v-for="{ code, words } in otherWarnings" :key="words.en" class="soft">
        <AppIcon :icon="Info" />{{ t(describeWarning({ code, words })) }}{{ t(TEXTS.notNow) }}
      </li>
    </ul>
  </section>
</template>
