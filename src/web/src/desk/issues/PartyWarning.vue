<script setup lang="ts">
/** Warns if nobody from the responsible party has an account, because nobody could then answer the issue. */
import { computed } from 'vue';
import { useQuery } from '../../base/query.ts';
import type { Party } from '../../community/issues/issue.ts';
import { PARTIES } from '../../community/issues/words.ts';
import { t } from '../../i18n/index.ts';
import { linkTo } from '../link.ts';
import { grantable, readCompany, readStaff } from '../people/staff.ts';
import type { Grant } from '../screen.ts';
import { usePlace } from '../work.ts';
import { describeMissingAccount, TEXTS } from './words.ts';

const { community, party } = defineProps<{ community: string; party: Party | '' }>();
/** The role that a party's staff need in order to see the issue. */
const PARTY_ROLES: Readonly<Partial<Record<Party | '', Grant>>> = {
  property_company: 'property_company',
  residents_committee: 'supervisor',
  party_branch: 'supervisor',
};
const { roles } = usePlace();
const staff = useQuery(async () => (await Promise.all([readStaff(community), readCompany(community)])).flat());
const missingRole = computed(() => {
  const partyRole = PARTY_ROLES[party];
  return staff.value?.every(({ role }) => role !== partyRole) ? partyRole : undefined;
});
</script>

<template>
  <p v-if="party && missingRole" class="panel warn" role="status">
    {{ t(describeMissingAccount(PARTIES[party])) }}
    <RouterLink v-if="grantable(roles).includes(missingRole)" :to="linkTo('people', community)">
      {{ t(TEXTS.goToInvite) }}
    </RouterLink>
    <template v-else>{{ t(missingRole === 'supervisor' ? TEXTS.operatorInvites : TEXTS.chairInvites) }}</template>
  </p>
</template>
