<script setup lang="ts">
/** Warns if nobody of the responsible party has an account: the issue would wait for an answer that cannot come. */
import { computed } from 'vue';
import { ask } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import type { Party } from '../../estate/issues/issue.ts';
import { PARTIES } from '../../estate/issues/words.ts';
import { linkTo } from '../link.ts';
import { grantable, readCompany, readStaff } from '../people/staff.ts';
import type { Grant } from '../screen.ts';
import { rolesIn, usePlace } from '../work.ts';
import { T, warnOfNoAccount } from './words.ts';

const { community, party } = defineProps<{ community: string; party: Party | '' }>();
/** The role in which somebody reads for a party. */
const READERS: Readonly<Partial<Record<Party | '', Grant>>> = {
  property_company: 'property_company',
  residents_committee: 'supervisor',
  party_branch: 'supervisor',
};
const place = usePlace();
const staff = ask(async () => (await Promise.all([readStaff(community), readCompany(community)])).flat());
const missing = computed(() => {
  const reader = READERS[party];
  return staff.value?.every(({ role }) => role !== reader) ? reader : undefined;
});
</script>

<template>
  <p v-if="party && missing" class="panel warn" role="status">
    {{ say(warnOfNoAccount(PARTIES[party])) }}
    <RouterLink v-if="grantable(rolesIn(place.community.value)).includes(missing)" :to="linkTo('people', community)">{{ say(T.invite) }}</RouterLink>
    <template v-else>{{ say(missing === 'supervisor' ? T.operatorInvites : T.chairInvites) }}</template>
  </p>
</template>
