<script setup lang="ts">
/** A date and time field with half-hour steps, in Beijing time. */
import { computed, useId } from 'vue';
import { bilingual, t } from '../../i18n/index.ts';
import { clock, fromLocal, toLocal } from '../local-time.ts';

const { ends } = defineProps<{
  label: string;
  /** Whether this is an end time, in which case midnight is shown as 24:00 on the previous day. */
  ends?: boolean;
  wrong?: string | undefined;
}>();
/** An RFC 3339 timestamp, or empty if no date is set. */
const time = defineModel<string>({ required: true });
const id = useId();

const local = computed(() => toLocal(time.value, ends));
const day = computed({
  get: () => local.value.day,
  set: (value) => (time.value = fromLocal({ day: value, minutes: local.value.minutes })),
});
const minutes = computed({
  get: () => local.value.minutes,
  set: (value) => (time.value = fromLocal({ day: local.value.day, minutes: value })),
});

/** Every half hour, plus the current value. */
const choices = computed(() => {
  const all = Array.from({ length: 49 }, (_, index) => index * 30).filter((value) => (ends ? value > 0 : value < 1440));
  return all.includes(minutes.value) ? all : [...all, minutes.value].sort((one, other) => one - other);
});
const TIME = bilingual('时刻（北京时间）', 'time (Beijing)');
</script>

<template>
  <fieldset class="field moment" :class="{ wrong }" :aria-describedby="wrong ? `${id}-wrong` : undefined">
    <legend>{{ label }}</legend>
    <input v-model="day" type="date" required :aria-label="label" :aria-invalid="wrong ? true : undefined" />
    <select v-model="minutes" :aria-label="`${label} ${t(TIME)}`">
      <option v-for="value in choices" :key="value" :value="value">{{ clock(value) }}</option>
    </select>
    <p v-if="wrong" :id="`${id}-wrong`" class="complaint">
      <span aria-hidden="true">✗ </span>{{ wrong }}
    </p>
  </fieldset>
</template>
