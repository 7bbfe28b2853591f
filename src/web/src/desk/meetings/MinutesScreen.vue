<script setup lang="ts">
/** Loads a meeting, then shows the form for its minutes. */
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { readMeeting } from './requests.ts';
import MinutesForm from './MinutesForm.vue';
import { TEXTS } from './words.ts';

const { community, id } = defineProps<{ community: string; id: string }>();
const meetingQuery = useQuery(() => readMeeting(community, id));
</script>

<template>
  <h1>{{ t(TEXTS.recordMinutes) }}</h1>
  <AskedPart v-slot="{ value }" :asked="meetingQuery">
    <MinutesForm :community="community" :meeting="value" />
  </AskedPart>
</template>
