<script setup lang="ts">
/** Shows the details of one flat and its owners, with the actions that staff can take for them. */
import { computed, ref } from 'vue';
import { Refused } from '../../base/api.ts';
import { area, building, room } from '../../base/figures.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import ChecksPart from '../checks/ChecksPart.vue';
import { api } from '../client.ts';
import { linkTo } from '../link.ts';
import type { Role } from '../screen.ts';
import { loadWork, rolesIn, usePlace } from '../work.ts';
import ClaimsPart from './ClaimsPart.vue';
import CorrectPart from './CorrectPart.vue';
import OwnersPart from './OwnersPart.vue';
import SlipPart from './SlipPart.vue';
import VotePart from './VotePart.vue';
import { FLAT_TEXTS, USES } from './words.ts';
import './roll.css';

const { community, unit } = defineProps<{
  community: string;
  /** The flat's address, such as `3-2-501`. */
  unit: string;
}>();

const flatQuery = useQuery(async () => {
  const card = api.GET('/api/v1/communities/{community}/roll/card', {
    params: { path: { community }, query: { unit } },
  });
  return {
    card: await card.catch((reason: unknown): undefined => {
      if (!(reason instanceof Refused) || reason.status !== 404) throw reason;
    }),
  };
});

const refresh = (): Promise<unknown> => Promise.all([flatQuery.again(), loadWork()]);
const revision = ref(0);

async function showCorrection(): Promise<void> {
  await refresh();
  revision.value += 1;
}

const context = usePlace();
const roles = computed(() => rolesIn(context.community.value));
const hasRole = (...wanted: readonly Role[]): boolean => wanted.some((role) => roles.value.includes(role));
</script>

<template>
  <AskedPart v-slot="{ value: { card } }" :asked="flatQuery">
    <p class="back">
      <RouterLink :to="{ path: linkTo('roll', community), query: card ? { building: card.unit.building } : {} }">
        {{ '←' }}
        {{ t(FLAT_TEXTS.back) }}<template v-if="card?.unit.building"> · {{ t(building(card.unit.building)) }}</template>
      </RouterLink>
    </p>
    <h1 v-if="!card">{{ unit }}</h1>
    <p v-if="!card" class="empty">{{ t(FLAT_TEXTS.gone) }}</p>
    <template v-else>
      <h1>{{ t(room(card.unit)) }} <span lang="zh-CN">{{ card.unit.names }}</span></h1>
      <p class="soft">
        {{ t(USES[card.unit.use]) }}<template v-if="typeof card.unit.area_centi_m2 === 'number'"> · {{ t(area(card.unit.area_centi_m2)) }}</template>
      </p>
      <SlipPart
        v-for="poll in card.polls"
        :key="poll.poll"
        :community="community"
        :poll="poll"
        :flat="card.unit"
        :roles="roles"
        @changed="refresh"
      />
      <div class="grid halves">
        <OwnersPart
          v-if="hasRole('chair', 'member', 'supervisor', 'canvasser')"
          :community="community"
          :unit="card.unit.id"
          :shows-phones="hasRole('chair', 'member', 'supervisor')"
          :may-correct="hasRole('chair', 'member')"
          :revision="revision"
          @corrected="showCorrection"
        />
        <VotePart
          v-if="hasRole('chair', 'member', 'supervisor', 'teller')"
          :community="community"
          :voter="card.voter"
        />
        <ClaimsPart v-if="card.claims" :community="community" :claims="card.claims" />
        <ChecksPart
          v-if="hasRole('chair', 'member', 'supervisor')"
          :community="community"
          :flats="[card.unit, ...(card.voter?.units ?? [])]"
          :may-revoke="hasRole('chair', 'supervisor')"
        />
      </div>
      <CorrectPart
        v-if="hasRole('chair', 'member')"
        :key="card.unit.id"
        :community="community"
        :unit="card.unit.id"
        @done="showCorrection"
      />
    </template>
  </AskedPart>
</template>
