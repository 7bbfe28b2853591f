<script setup lang="ts">
/** All registrations (全部登记), to search and export. */
import { computed } from 'vue';
import { groupedSerial, room } from '../../base/figures.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import { t } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { moment } from '../calendar.ts';
import { TEXTS as CHECK_TEXTS } from '../checks/words.ts';
import { saveSheet } from '../file.ts';
import { linkTo } from '../link.ts';
import ListFrame from '../parts/ListFrame.vue';
import ListTable from '../parts/ListTable.vue';
import PageActions from '../parts/PageActions.vue';
import { useCommunity } from '../parts/place.ts';
import { claimsPage, flatOf, linkToClaim } from './claims.ts';
import { QUEUE_TEXTS, STATES, TEXTS } from './words.ts';

const { community } = defineProps<{ community: string }>();
const { isEditor, pollOnDisplay } = useCommunity();

/** Opens the correction form, because the registration form would enrol this computer as the owner's phone. */
const formLink = computed(() => pollOnDisplay.value && `/p/${pollOnDisplay.value.poll}#/claims/correct`);

const [saveChecks, { sending, problem }] = useAction(() =>
  saveSheet(`/api/v1/communities/${community}/identity-checks`, t(CHECK_TEXTS.list)),
);
</script>

<template>
  <h1 class="unseen">{{ t(TEXTS.list) }}</h1>
  <PageActions v-if="formLink && isEditor">
    <a class="button" :href="formLink" target="_blank" rel="noopener">{{ t(TEXTS.enterForOwner) }}</a>
  </PageActions>
  <p class="back">
    <RouterLink :to="linkTo('claims', community)">← {{ t(QUEUE_TEXTS.heading) }}</RouterLink>
    <button type="button" class="small-button" :disabled="sending" @click="saveChecks">
      {{ t(CHECK_TEXTS.export) }}
    </button>
  </p>
  <FormProblem :problem="problem" />
  <ListFrame
    v-slot="{ rows }"
    :page="(query) => claimsPage(community, query)"
    :search="t(TEXTS.find)"
    :sheet="{ path: `/api/v1/communities/${community}/claims`, name: t(TEXTS.list) }"
    :states="{ all: TEXTS.all, ...STATES }"
    :empty="TEXTS.none"
  >
    <ListTable :headings="[TEXTS.unit, TEXTS.filed, TEXTS.state, TEXTS.number]">
      <tr v-for="claim in rows" :key="claim.id">
        <td>
          <RouterLink :to="linkToClaim(community, claim)">{{ t(room(flatOf(claim))) }}</RouterLink>
          <span v-if="claim.is_phone_change" class="tag apart">{{ t(TEXTS.phoneChange) }}</span>
        </td>
        <td>{{ t(moment(claim.created_at)) }}</td>
        <td>
          <span class="tag" :class="{ warn: claim.state === 'open', good: claim.state === 'confirmed' }">
            {{ t(STATES[claim.state]) }}
          </span>
        </td>
        <td>{{ groupedSerial(claim.number) }}</td>
      </tr>
    </ListTable>
  </ListFrame>
</template>
