<script setup lang="ts">
/** Changes the questions of a poll. */
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { findPlace, loadPlaces } from '../office/places.ts';
import EditForm from './EditForm.vue';
import { readPollRules } from './poll.ts';
import { readCommitteeLimits } from './rules.ts';
import { TEXTS } from './words.ts';

const { community, poll } = defineProps<{ community: string; poll: string }>();
const pollQuery = useQuery(async () => {
  const [{ own, id, rules }, places] = await Promise.all([readPollRules({ community, poll }), loadPlaces()]);
  return { own, limits: readCommitteeLimits(rules, findPlace(places, id)) };
});
</script>

<template>
  <h1>{{ t(TEXTS.editHeading) }}</h1>
  <AskedPart v-slot="{ value }" :asked="pollQuery">
    <EditForm :own="value.own" :limits="value.limits" />
  </AskedPart>
</template>
