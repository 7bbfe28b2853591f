<script setup lang="ts">
/** Lets a teller report a fault in an envelope that is already recorded as valid. */
import { computed, ref } from 'vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import { t } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import type { PollPath } from '../parts/place.ts';
import { DISPUTE } from './scan-words.ts';
import { FAULTS, isFault, judgeAgain, type Condition, type Verdict } from './verdicts.ts';
import { ENVELOPES } from './words.ts';

const { path, serial, chosen } = defineProps<{
  path: PollPath;
  serial: string;
  /** The condition with which the envelope was scanned again. */
  chosen: Condition;
}>();
const emit = defineEmits<{ reported: [verdict: Verdict] }>();

const isChoosing = ref(false);
const faults = computed(() => (isFault(chosen) ? [chosen] : FAULTS));
const [report, { sending, problem }] = useAction(async (fault: Condition) =>
  emit('reported', await judgeAgain(path, serial, fault)),
);
</script>

<template>
  <p v-if="isChoosing || isFault(chosen)" class="actions">
    <button
      v-for="fault in faults"
      :key="fault"
      type="button"
      class="button"
      :disabled="sending"
      @click="report(fault)"
    >
      {{ t(DISPUTE.report(ENVELOPES[fault])) }}
    </button>
  </p>
  <p v-else>
    <button type="button" class="button" @click="isChoosing = true">{{ t(DISPUTE.offer) }}</button>
  </p>
  <FormProblem :problem="problem" />
</template>
