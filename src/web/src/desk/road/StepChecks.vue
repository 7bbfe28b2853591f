<script setup lang="ts">
/** Lists the results of the checks that run before a step is confirmed. */
import { CircleCheck, Info, TriangleAlert } from 'lucide';
import { computed } from 'vue';
import { said, type Said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import DisclosureNote from '../../public/result/DisclosureNote.vue';
import type { Disclosure } from '../../public/result/shape.ts';
import { listed } from '../words.ts';
import { withShortDays } from './dates.ts';
import './road.css';
import { describeWarning, type Warning } from './warnings.ts';
import { T, formatShortPeriodsWarning } from './words.ts';

const {
  warnings,
  against,
  shortened = [],
} = defineProps<{
  warnings: readonly Warning[];
  /** The warnings that apply to this step. */
  against: readonly Warning[];
  /** A note that needs no confirmation. */
  reminder?: Said | undefined;
  /** The error from the step's dry run. */
  refusal?: string | undefined;
  /** Whether submitting the step failed. The form displays that error itself. */
  isRefused?: boolean;
  /** The legal periods that the step would cut short. */
  shortened?: readonly Said[];
  /** Set for steps that concern a result, where it replaces "All checks passed". It is null until it has loaded. */
  disclosure?: Disclosure | null | undefined;
}>();
const otherWarnings = computed(() => warnings.filter((warning) => !against.includes(warning)));
</script>

<template>
  <section class="checks">
    <h3>{{ say(T.checks) }}</h3>
    <ul>
      <li v-for="{ code, words, advice } in against" :key="words.en" class="found">
        <AppIcon :icon="TriangleAlert" />
        <div><b>{{ say(describeWarning({ code, words })) }}</b><p v-if="advice">{{ say(advice) }}</p></div>
      </li>
      <li v-if="refusal" class="found"
        ><AppIcon :icon="TriangleAlert" /><b>{{ say(withShortDays(said(refusal, refusal))) }}</b></li
      >
      <li v-if="shortened.length > 0" class="is-warn"
        ><AppIcon :icon="TriangleAlert" />{{ say(formatShortPeriodsWarning(listed(shortened))) }}</li
      >
      <li v-if="reminder" class="is-warn"><AppIcon :icon="Info" />{{ say(reminder) }}</li>
      <li
        v-else-if="against.length === 0 && !refusal && !isRefused && shortened.length === 0 && disclosure === undefined"
        class="passed"
        ><AppIcon :icon="CircleCheck" />{{ say(T.nothingFound) }}</li
      >
      <li v-for="{ code, words } in otherWarnings" :key="words.en" class="soft"
        ><AppIcon :icon="Info" />{{ say(describeWarning({ code, words })) }}{{ say(T.notNow) }}</li
      >
    </ul>
    <DisclosureNote v-if="disclosure" :disclosure="disclosure" />
  </section>
</template>
