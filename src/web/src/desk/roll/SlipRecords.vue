<script setup lang="ts">
/** Lists the deliveries of a slip and lets staff mark a record as wrong. */
import { ref } from 'vue';
import { ask, type Schema } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import { moment } from '../calendar.ts';
import { session } from '../session.ts';
import { tell } from '../told.ts';
import ReasonDialog from './ReasonDialog.vue';
import { retractDelivery } from './slips.ts';
import { staffNames } from './staff.ts';
import { F, DELIVERY_METHOD_LABELS, MISTAKES } from './words.ts';

const { community, poll, deliveries, isChair } = defineProps<{
  community: string;
  poll: string;
  deliveries: readonly Schema<'DeliveryListed'>[];
  /** The chair may also correct other people's records. */
  isChair: boolean;
}>();
const emit = defineEmits<{ changed: [] }>();
const names = ask(() => staffNames(community));
const mayCorrect = ({ handed_by, recorded_by }: Schema<'DeliveryListed'>): boolean =>
  isChair || [handed_by, recorded_by].includes(session.me?.id ?? '');

const deliveryToCorrect = ref('');
function finishCorrection(): void {
  deliveryToCorrect.value = '';
  tell(F.wrongTold);
  emit('changed');
}
</script>

<template>
  <h3>{{ say(F.deliveries) }}</h3>
  <ul class="lines">
    <li v-for="delivery in deliveries" :key="delivery.id">
      {{ say(moment(delivery.handed_at)) }} <span lang="zh-CN">{{ names.value?.get(delivery.handed_by) }}</span>
      {{ say(DELIVERY_METHOD_LABELS[delivery.how]) }}
      <small v-if="delivery.taken_back">{{ say(F.wasWrong) }}</small>
      <small v-else-if="!delivery.current">{{ say(F.oldSlip) }}</small>
      <button
        v-else-if="mayCorrect(delivery)"
        type="button"
        class="small-button"
        @click="deliveryToCorrect = delivery.id"
        >{{
          say(F.wrongRecord)
        }}</button
      >
    </li>
  </ul>
  <ReasonDialog
    v-if="deliveryToCorrect"
    :heading="F.wrongRecord"
    :note="F.wrongNote"
    :why="F.wrongWhy"
    :reasons="MISTAKES"
    :name="F.wrongRecord"
    :act="(why, headers) => retractDelivery({ community, poll }, deliveryToCorrect, why, headers)"
    @close="deliveryToCorrect = ''"
    @done="finishCorrection"
  />
</template>
