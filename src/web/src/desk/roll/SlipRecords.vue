<script setup lang="ts">
/** Lists the deliveries of a slip and lets staff mark a record as wrong. */
import { ref } from 'vue';
import { useQuery, type Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { moment } from '../calendar.ts';
import { useCommunity } from '../parts/place.ts';
import { session } from '../session.ts';
import { tell } from '../told.ts';
import ReasonDialog from './ReasonDialog.vue';
import { retractDelivery } from './slips.ts';
import { staffNames } from './staff.ts';
import { DELIVERY_METHOD_LABELS, FLAT_TEXTS, MISTAKES } from './words.ts';

const { poll, deliveries } = defineProps<{ poll: string; deliveries: readonly Schema<'DeliveryListed'>[] }>();
const emit = defineEmits<{ changed: [] }>();

const { community, isChair } = useCommunity();
const names = useQuery(() => staffNames(community));
/** The chair may also correct other people's records. */
const mayCorrect = ({ handed_by, recorded_by }: Schema<'DeliveryListed'>): boolean =>
  isChair.value || [handed_by, recorded_by].includes(session.me?.id ?? '');

const deliveryToCorrect = ref('');
function finishCorrection(): void {
  deliveryToCorrect.value = '';
  tell(FLAT_TEXTS.wrongTold);
  emit('changed');
}
</script>

<template>
  <h3>{{ t(FLAT_TEXTS.deliveries) }}</h3>
  <ul class="lines">
    <li v-for="delivery in deliveries" :key="delivery.id">
      {{ t(moment(delivery.handed_at)) }}
      <span lang="zh-CN">{{ names.value?.get(delivery.handed_by) }}</span>
      {{ t(DELIVERY_METHOD_LABELS[delivery.how]) }}
      <small v-if="delivery.taken_back">{{ t(FLAT_TEXTS.wasWrong) }}</small>
      <small v-else-if="!delivery.current">{{ t(FLAT_TEXTS.oldSlip) }}</small>
      <button
        v-else-if="mayCorrect(delivery)"
        type="button"
        class="small-button"
        @click="deliveryToCorrect = delivery.id"
      >
        {{ t(FLAT_TEXTS.wrongRecord) }}
      </button>
    </li>
  </ul>
  <ReasonDialog
    v-if="deliveryToCorrect"
    :heading="FLAT_TEXTS.wrongRecord"
    :note="FLAT_TEXTS.wrongNote"
    :why="FLAT_TEXTS.wrongWhy"
    :reasons="MISTAKES"
    :name="FLAT_TEXTS.wrongRecord"
    :act="(why, headers) => retractDelivery({ community, poll }, deliveryToCorrect, why, headers)"
    @close="deliveryToCorrect = ''"
    @done="finishCorrection"
  />
</template>
