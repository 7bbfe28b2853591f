<script setup lang="ts">
/** Warns if nobody from the responsible party has an account, because nobody could then answer the issue. */
import { computed } from 'vue';
import { ask } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import type { Party } from '../../estate/issues/issue.ts';
import { PARTIES } from '../../estate/issues/words.ts';
import { linkTo } from '../link.ts';
import { grantable, readCompany, readStaff } from '../people/staff.ts';
import type { Grant } from '../screen.ts';
import { rolesIn, usePlace } from '../work.ts';
import { T, describeMissingAccount } from './words.ts';

const { community, party } = defineProps<{ community: string; party: Party | '' }>();
/** The role that a party's staff need in order to see the issue. */
const PARTY_ROLES: Readonly<Partial<Record<Party | '', Grant>>> = {
  property_company: 'property_company',
  residents_committee: 'supervisor',
  party_branch: 'supervisor',
};
const context = usePlace();
const staff = ask(async () => (await Promise.all([readStaff(community), readCompany(community)])).flat());
const missingRole = computed(() => {
  const partyRole = PARTY_ROLES[party];
  return staff.value?.every(({ role }) => role !== partyRole) ? partyRole : undefined;
});
</script>

<template>
  <p v-if="party && missingRole" class="panel warn" role="status">
    {{ say(describeMissingAccount(PARTIES[party])) }}
    <RouterLink
      v-if="grantable(rolesIn(context.community.value)).includes(missingRole)"
      :to="linkTo('people', community)"
      >{{
        say(T.goToInvite)
      }}</RouterLink
    >
    <template v-else>{{ say(missingRole === 'supervisor' ? T.operatorInvites : T.chairInvites) }}</template>
  </p>
</template>
