<script setup lang="ts">
/** A moment in Beijing time, as a day and a time of day. */
import { computed, useId } from 'vue';
import { said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import { clock, fromLocal, toLocal } from '../local-time.ts';

const {
  label,
  ends = false,
  wrong = '',
} = defineProps<{
  label: string;
  /** Whether it ends something: midnight is then 24:00 of the day before. */
  ends?: boolean;
  wrong?: string | undefined;
}>();
/** RFC 3339; empty without a day. */
const time = defineModel<string>({ required: true });
const id = useId();
const local = computed(() => toLocal(time.value, ends));
const day = computed({
  get: () => local.value.day,
  set: (own) => (time.value = fromLocal({ day: own, minutes: local.value.minutes })),
});
const minutes = computed({
  get: () => local.value.minutes,
  set: (own) => (time.value = fromLocal({ day: local.value.day, minutes: own })),
});
/** Each half hour, and what is there already. */
const choices = computed(() => {
  const all = Array.from({ length: 49 }, (_, index) => index * 30).filter((own) => (ends ? own > 0 : own < 1440));
  return all.includes(minutes.value) ? all : [...all, minutes.value].sort((one, other) => one - other);
});
const TIME = said('时刻（北京时间）', 'time (Beijing)');
</script>

<template>
  <fieldset class="field moment" :class="{ wrong }" :aria-describedby="wrong ? `${id}-wrong` : undefined">
    <legend>{{ label }}</legend>
    <input v-model="day" type="date" required :aria-label="label" :aria-invalid="wrong ? true : undefined" />
    <select v-model="minutes" :aria-label="`${label} ${say(TIME)}`">
      <option v-for="own in choices" :key="own" :value="own">{{ clock(own) }}</option>
    </select>
    <p v-if="wrong" :id="`${id}-wrong`" class="complaint"><span aria-hidden="true">✗ </span>{{ wrong }}</p>
  </fieldset>
</template>
