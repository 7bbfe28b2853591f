<script setup lang="ts">
/** Lets the chair select misprinted slips to print again. */
import { ref } from 'vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { api, read } from '../client.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import { DESK_TEXTS, labelled, nameStair } from '../words.ts';
import { SLIP_TEXTS } from './words.ts';

const { community, poll, place } = defineProps<{
  community: string;
  poll: string;
  place: { building: string; stair: string };
}>();
defineEmits<{ close: []; picked: [numbers: number[]] }>();
const undeliveredDoors = useQuery(async () => {
  const { doors } = await read(
    api.GET('/api/v1/communities/{community}/polls/{poll}/doors', { params: { path: { community, poll } } }),
  );
  return doors.filter(
    ({ building, stair, state }) => building === place.building && stair === place.stair && state === 'waiting',
  );
});
const numbers = ref<number[]>([]);
</script>

<template>
  <DialogFrame :heading="t(labelled(SLIP_TEXTS.reprint, nameStair(place)))" @close="$emit('close')">
    <p>{{ t(SLIP_TEXTS.reprintHow) }}</p>
    <AskedPart v-slot="{ value }" :asked="undeliveredDoors">
      <label v-for="door in value" :key="door.number" class="choice">
        <input v-model="numbers" type="checkbox" :value="door.number" />
        <span lang="zh-CN">{{ door.room }} {{ door.name }}</span>
      </label>
    </AskedPart>
    <div class="actions">
      <button type="button" class="button main" :disabled="numbers.length === 0" @click="$emit('picked', numbers)">
        {{ t(SLIP_TEXTS.print) }}
      </button>
      <button type="button" class="button" @click="$emit('close')">{{ t(DESK_TEXTS.cancel) }}</button>
    </div>
  </DialogFrame>
</template>
