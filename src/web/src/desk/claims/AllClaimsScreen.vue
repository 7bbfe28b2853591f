<script setup lang="ts">
/** All registrations (全部登记), to search and export. */
import { computed } from 'vue';
import { groupedSerial, room } from '../../base/figures.ts';
import { t } from '../../i18n/index.ts';
import { moment } from '../calendar.ts';
import ListFrame from '../parts/ListFrame.vue';
import ListTable from '../parts/ListTable.vue';
import PageActions from '../parts/PageActions.vue';
import { isInGroup, usePlace } from '../work.ts';
import { claimsPage, flatOf, linkToClaim } from './claims.ts';
import RecordTabs from './RecordTabs.vue';
import { STATES, TEXTS } from './words.ts';

defineProps<{ community: string }>();
const context = usePlace();

/** Opens the correction form, because the registration form would enrol this computer as the owner's phone. */
const formLink = computed(() => {
  const poll = context.community.value?.polls.find(({ state }) =>
    ['roll_published', 'nominating', 'candidates_published'].includes(state),
  );
  return poll && isInGroup(context.community.value) ? `/p/${poll.poll}#/claims/correct` : undefined;
});
</script>

<template>
  <h1 class="unseen">{{ t(TEXTS.list) }}</h1>
  <PageActions v-if="formLink">
    <a class="button" :href="formLink" target="_blank" rel="noopener">{{ t(TEXTS.enterForOwner) }}</a>
  </PageActions>
  <RecordTabs :community="community" />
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
