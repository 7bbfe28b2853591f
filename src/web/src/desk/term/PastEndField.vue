<script setup lang="ts">
/** Asks for confirmation if a term's end date is in the past, which usually means that the year was mistyped. */
import { computed } from 'vue';
import { serviceNow } from '../../base/service.ts';
import { t } from '../../i18n/index.ts';
import { dayNamed } from '../calendar.ts';
import { dayAt, dayFrom } from '../timeline/dates.ts';
import { formatPastEndDateWarning, TEXTS } from './words.ts';

const { endsOn } = defineProps<{ endsOn: string }>();
const hasEnded = computed(() => endsOn !== '' && dayFrom(endsOn) < dayAt(serviceNow()));
</script>

<template>
  <div v-if="hasEnded" :key="endsOn" class="panel warn">
    <p role="status">{{ t(formatPastEndDateWarning(dayNamed(endsOn))) }}</p>
    <label class="tick">
      <input type="checkbox" required />{{ t(TEXTS.hasReallyEnded) }}
    </label>
  </div>
</template>
