<script setup lang="ts">
/** Asks for confirmation if a term's end date is in the past, which usually means that the year was mistyped. */
import { computed } from 'vue';
import { say } from '../../base/lang.ts';
import { serviceNow } from '../../base/service.ts';
import { dayNamed } from '../calendar.ts';
import { dayAt, dayFrom } from '../road/dates.ts';
import { T, formatPastEndDateWarning } from './words.ts';

const { endsOn } = defineProps<{ endsOn: string }>();
const hasEnded = computed(() => endsOn !== '' && dayFrom(endsOn) < dayAt(serviceNow()));
</script>

<template>
  <div v-if="hasEnded" :key="endsOn" class="panel warn">
    <p role="status">{{ say(formatPastEndDateWarning(dayNamed(endsOn))) }}</p>
    <label class="tick"><input type="checkbox" required />{{ say(T.hasReallyEnded) }}</label>
  </div>
</template>
