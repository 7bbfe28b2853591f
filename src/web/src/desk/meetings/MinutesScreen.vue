<script setup lang="ts">
/** Loads a meeting, then shows the form for its minutes. */
import { ask } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { readMeeting } from './requests.ts';
import MinutesForm from './MinutesForm.vue';
import { T } from './words.ts';

const { community, id } = defineProps<{ community: string; id: string }>();
const meetingQuery = ask(() => readMeeting(community, id));
</script>

<template>
  <h1>{{ say(T.recordMinutes) }}</h1>
  <AskedPart v-slot="{ value }" :asked="meetingQuery"
    ><MinutesForm :community="community" :meeting="value" /></AskedPart
  >
</template>
