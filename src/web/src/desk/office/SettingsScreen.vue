<script setup lang="ts">
/** Community details (小区资料): the name, address and rules, and the preparatory group's deadline. */
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { dayNamed } from '../calendar.ts';
import { versioned } from '../client.ts';
import { usePlace } from '../work.ts';
import { loadPlaces } from './places.ts';
import SettingsForm from './SettingsForm.vue';
import { TEXTS } from './words.ts';

const { community } = defineProps<{ community: string }>();
const query = useQuery(() =>
  Promise.all([versioned.GET('/api/v1/communities/{community}', { params: { path: { community } } }), loadPlaces()]),
);
const { community: communityWork } = usePlace();
</script>

<template>
  <h1 class="unseen">{{ t(TEXTS.settings) }}</h1>
  <p v-if="communityWork?.group_until" class="panel">
    {{ t(TEXTS.until) }}
    <strong>{{ t(dayNamed(communityWork.group_until)) }}</strong>
  </p>
  <AskedPart v-slot="{ value: [own, places] }" :asked="query">
    <SettingsForm :community="community" :own="own" :places="places" />
  </AskedPart>
</template>
