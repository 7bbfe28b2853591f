<script setup lang="ts">
/** Shows the details of one flat and its owners, with the actions that staff can take for them. */
import { ref } from 'vue';
import { area, building, room } from '../../base/figures.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import ChecksPart from '../checks/ChecksPart.vue';
import { linkTo } from '../link.ts';
import { useCommunity } from '../parts/place.ts';
import { loadWork } from '../work.ts';
import ClaimsPart from './ClaimsPart.vue';
import CorrectPart from './CorrectPart.vue';
import OwnersPart from './OwnersPart.vue';
import SlipPart from './SlipPart.vue';
import VotePart from './VotePart.vue';
import { findFlatCard } from './voters.ts';
import { FLAT_TEXTS, USES } from './words.ts';
import './roll.css';

const { community, unit } = defineProps<{
  community: string;
  /** The flat's address, such as `3-2-501`. */
  unit: string;
}>();

const flatQuery = useQuery(() => findFlatCard(community, unit));

const refresh = (): Promise<unknown> => Promise.all([flatQuery.again(), loadWork()]);
const revision = ref(0);

async function showCorrection(): Promise<void> {
  await refresh();
  revision.value += 1;
}

const { hasRole, isEditor } = useCommunity();
</script>

<template>
  <AskedPart v-slot="{ value: card }" :asked="flatQuery">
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
      <SlipPart v-for="poll in card.polls" :key="poll.poll" :poll="poll" :flat="card.unit" @changed="refresh" />
      <div class="grid halves">
        <OwnersPart
          v-if="hasRole('chair', 'member', 'supervisor', 'canvasser')"
          :unit="card.unit.id"
          :revision="revision"
          @corrected="showCorrection"
        />
        <VotePart v-if="hasRole('chair', 'member', 'supervisor', 'teller')" :voter="card.voter" />
        <ClaimsPart v-if="card.claims" :community="community" :claims="card.claims" />
        <ChecksPart
          v-if="hasRole('chair', 'member', 'supervisor')"
          :flats="[card.unit, ...(card.voter?.units ?? [])]"
        />
      </div>
      <CorrectPart v-if="isEditor" :key="card.unit.id" :unit="card.unit.id" @done="showCorrection" />
    </template>
  </AskedPart>
</template>
