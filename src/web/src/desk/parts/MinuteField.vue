<script setup lang="ts">
/** When something happened, to the minute, in Beijing time. */
import { reactive, watch } from 'vue';
import { said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import { clock, fromLocal, toLocal } from '../local-time.ts';

const { label, wrong = '' } = defineProps<{ label: string; wrong?: string | undefined }>();
/** RFC 3339; empty while day or time is incomplete. */
const time = defineModel<string>({ required: true });
const { day, minutes } = toLocal(time.value);
const typed = reactive({ day, clock: day && clock(minutes) });
watch(
  typed,
  () =>
    (time.value =
      typed.clock &&
      fromLocal({ day: typed.day, minutes: Number(typed.clock.slice(0, 2)) * 60 + Number(typed.clock.slice(3, 5)) })),
);
const [DAY, TIME] = [said('日期', 'day'), said('时刻（北京时间）', 'time (Beijing)')];
</script>

<template>
  <fieldset class="field moment" :class="{ wrong }">
    <legend>{{ label }}</legend>
    <input
      v-model="typed.day"
      type="date"
      required
      :aria-label="`${label} ${say(DAY)}`"
      :aria-invalid="wrong ? true : undefined"
    />
    <input v-model="typed.clock" type="time" required :aria-label="`${label} ${say(TIME)}`" />
    <p v-if="wrong" class="complaint"><span aria-hidden="true">✗ </span>{{ wrong }}</p>
  </fieldset>
</template>
