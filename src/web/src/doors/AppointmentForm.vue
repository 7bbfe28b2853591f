<script setup lang="ts">
/** Schedules a return visit for a day and time in the coming week. */
import { computed, ref } from 'vue';
import ChoiceField from '../base/parts/ChoiceField.vue';
import { fromLocal, toLocal } from '../desk/local-time.ts';
import { languageTag, t } from '../i18n/index.ts';
import { now } from './phone.ts';
import { HOURS, TEXTS } from './words.ts';

defineEmits<{ agreed: [time: string] }>();
const hour = ref('19');
const hours = computed(() => Object.entries(HOURS).map(([value, name]) => ({ value, name: t(name) })));
const days = Array.from({ length: 8 }, (_, ahead) => toLocal(new Date(now() + ahead * 86_400_000).toISOString()).day);
const formatDay = (day: string): string =>
  new Date(day).toLocaleDateString(languageTag(), { weekday: 'short', day: 'numeric', timeZone: 'UTC' });
</script>

<template>
  <ChoiceField v-model="hour" :label="t(TEXTS.hour)" :choices="hours" />
  <p><b>{{ t(TEXTS.day) }}</b></p>
  <div class="pair">
    <button
      v-for="(day, ahead) in days"
      :key="day"
      type="button"
      class="button"
      @click="$emit('agreed', fromLocal({ day, minutes: Number(hour) * 60 }))"
    >
      {{ ahead === 0 ? t(TEXTS.today) : formatDay(day) }}
    </button>
  </div>
</template>
