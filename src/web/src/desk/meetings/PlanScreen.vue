<script setup lang="ts">
/**
 * Loads the data for the form of a new or draft meeting. `?like=ID` prefills it from a cancelled meeting, and `?later`
 * proposes a new day.
 */
import { useRoute } from 'vue-router';
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { linkTo } from '../link.ts';
import { readAttendance, readMeeting } from './requests.ts';
import PlanForm from './PlanForm.vue';
import { TEXTS } from './words.ts';

const { community, id = '' } = defineProps<{ community: string; id?: string }>();
const { like: copyFromId, later } = useRoute().query;
const prefillId = id || (typeof copyFromId === 'string' ? copyFromId : '');
const formQuery = useQuery(() =>
  Promise.all([readAttendance(community), prefillId ? readMeeting(community, prefillId) : undefined]),
);
</script>

<template>
  <h1>{{ t(id ? TEXTS.changePlan : TEXTS.planMeeting) }}</h1>
  <AskedPart v-slot="{ value: [attendance, meeting] }" :asked="formQuery">
    <!-- Issues link to this screen even if the community has no committee. -->
    <p v-if="!id && attendance.term_has_ended !== false" class="panel">
      {{ t(attendance.term_has_ended ? TEXTS.termEnded : TEXTS.noTermHint) }}
      <RouterLink :to="linkTo('term', community)">{{ t(TEXTS.toTerm) }}</RouterLink>
    </p>
    <PlanForm
      v-else
      :community="community"
      :attendance="attendance"
      :is-postponed="later !== undefined"
      :draft="id ? meeting : undefined"
      :prefill="meeting"
    />
  </AskedPart>
</template>
