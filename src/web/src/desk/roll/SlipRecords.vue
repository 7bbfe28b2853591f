<script setup lang="ts">
/** Who brought a slip, when and how; and the way to mark a record as wrong. */
import { ref } from 'vue';
import { ask, type Schema } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import { moment } from '../calendar.ts';
import { session } from '../session.ts';
import { tell } from '../told.ts';
import ReasonDialog from './ReasonDialog.vue';
import { takeBack } from './slips.ts';
import { staffNames } from './staff.ts';
import { F, HANDED, MISTAKES } from './words.ts';

const { community, poll, deliveries, leads } = defineProps<{
  community: string;
  poll: string;
  deliveries: readonly Schema<'DeliveryListed'>[];
  /** Whether the reader may correct others' records too. */
  leads: boolean;
}>();
const emit = defineEmits<{ changed: [] }>();
const names = ask(() => staffNames(community));
const correctable = ({ handed_by, recorded_by }: Schema<'DeliveryListed'>): boolean =>
  leads || [handed_by, recorded_by].includes(session.me?.id ?? '');

const wrong = ref('');
function done(): void {
  wrong.value = '';
  tell(F.wrongTold);
  emit('changed');
}
</script>

<template>
  <h3>{{ say(F.deliveries) }}</h3>
  <ul class="lines">
    <li v-for="own in deliveries" :key="own.id">
      {{ say(moment(own.handed_at)) }} <span lang="zh-CN">{{ names.value?.get(own.handed_by) }}</span>
      {{ say(HANDED[own.how]) }}
      <small v-if="own.taken_back">{{ say(F.wasWrong) }}</small>
      <small v-else-if="!own.current">{{ say(F.oldSlip) }}</small>
      <button v-else-if="correctable(own)" type="button" class="small-button" @click="wrong = own.id">{{
        say(F.wrongRecord)
      }}</button>
    </li>
  </ul>
  <ReasonDialog
    v-if="wrong"
    :heading="F.wrongRecord"
    :note="F.wrongNote"
    :why="F.wrongWhy"
    :reasons="MISTAKES"
    :name="F.wrongRecord"
    :act="(why, headers) => takeBack({ community, poll }, wrong, why, headers)"
    @close="wrong = ''"
    @done="done"
  />
</template>
