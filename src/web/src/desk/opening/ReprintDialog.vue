<script setup lang="ts">
/** Lets the chair select misprinted slips to print again. */
import { ref } from 'vue';
import { ask } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { api, read } from '../client.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import { labelled, nameStair, W } from '../words.ts';
import { S } from './words.ts';

const { community, poll, place } = defineProps<{
  community: string;
  poll: string;
  place: { building: string; stair: string };
}>();
defineEmits<{ close: []; picked: [numbers: number[]] }>();
const undeliveredDoors = ask(async () => {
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
  <DialogFrame :heading="say(labelled(S.reprint, nameStair(place)))" @close="$emit('close')">
    <p>{{ say(S.reprintHow) }}</p>
    <AskedPart v-slot="{ value }" :asked="undeliveredDoors">
      <label v-for="door in value" :key="door.number" class="choice"
        ><input v-model="numbers" type="checkbox" :value="door.number" /><span lang="zh-CN"
          >{{ door.room }} {{ door.name }}</span
        ></label
      >
    </AskedPart>
    <div class="actions">
      <button type="button" class="button main" :disabled="numbers.length === 0" @click="$emit('picked', numbers)">{{
        say(S.print)
      }}</button>
      <button type="button" class="button" @click="$emit('close')">{{ say(W.cancel) }}</button>
    </div>
  </DialogFrame>
</template>
