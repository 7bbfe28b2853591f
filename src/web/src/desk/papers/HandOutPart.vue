<script setup lang="ts">
/** Records the hand-out of one building's ballots, a stairwell at a time. */
import { ref, useId, watch } from 'vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import { usePollPath } from '../parts/place.ts';
import { nameBuilding } from '../words.ts';
import { loadWork } from '../work.ts';
import StairHandOut from './StairHandOut.vue';
import { HAND_OUT } from './words.ts';

const { issuedCount } = defineProps<{ issuedCount: number; isInTime: boolean }>();
const emit = defineEmits<{ changed: [] }>();

const path = usePollPath();

const id = useId();
const building = ref<string>();
const handOuts = useQuery(() => {
  const query = building.value === undefined ? {} : { building: building.value };
  return api.GET('/api/v1/communities/{community}/polls/{poll}/papers/hand-outs', { params: { path, query } });
});
watch([building, () => issuedCount], () => handOuts.again());

async function refresh(): Promise<void> {
  emit('changed');
  await Promise.all([handOuts.again(), loadWork()]);
}
</script>

<template>
  <section class="card">
    <h2>{{ t(HAND_OUT.heading) }}</h2>
    <p>{{ t(isInTime ? HAND_OUT.how : HAND_OUT.ended) }}</p>
    <AskedPart v-slot="{ value: { buildings, stairwells } }" :asked="handOuts">
      <div v-if="buildings.length > 1" class="field">
        <label :for="id">{{ t(HAND_OUT.building) }}</label>
        <select
          :id="id"
          :value="building ?? buildings[0]"
          @change="building = ($event.target as HTMLSelectElement).value"
        >
          <option v-for="name in buildings" :key="name" :value="name">{{ t(nameBuilding(name)) }}</option>
        </select>
      </div>
      <StairHandOut
        v-for="stairwell in stairwells"
        :key="`${stairwell.building}/${stairwell.stair}`"
        :stairwell="stairwell"
        @changed="refresh"
      />
    </AskedPart>
  </section>
</template>
