<script setup lang="ts">
/** A date and time field with minute precision, in Beijing time. */
import { reactive, watch } from 'vue';
import { bilingual, t } from '../../i18n/index.ts';
import { clock, fromLocal, toLocal } from '../local-time.ts';

defineProps<{ label: string; wrong?: string | undefined }>();
/** An RFC 3339 timestamp, or empty while the date or time is incomplete. */
const time = defineModel<string>({ required: true });
const { day, minutes } = toLocal(time.value);
const entered = reactive({ day, clock: day && clock(minutes) });
watch(entered, ({ day, clock }) => {
  const minutes = Number(clock.slice(0, 2)) * 60 + Number(clock.slice(3, 5));
  time.value = clock && fromLocal({ day, minutes });
});

const DAY = bilingual('日期', 'date');
const TIME = bilingual('时刻（北京时间）', 'time (Beijing)');
</script>

<template>
  <fieldset class="field moment" :class="{ wrong }">
    <legend>{{ label }}</legend>
    <input
      v-model="entered.day"
      type="date"
      required
      :aria-label="`${label} ${t(DAY)}`"
      :aria-invalid="wrong ? true : undefined"
    />
    <input v-model="entered.clock" type="time" required :aria-label="`${label} ${t(TIME)}`" />
    <p v-if="wrong" class="complaint">
      <span aria-hidden="true">✗ </span>{{ wrong }}
    </p>
  </fieldset>
</template>
