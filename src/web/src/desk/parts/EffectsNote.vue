<script setup lang="ts">
/** Warns how many registrations, ID numbers, responses and phone numbers a roll change would affect. */
import { computed } from 'vue';
import { count } from '../../base/figures.ts';
import type { Schema } from '../../base/query.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import PhoneChangeNote from './PhoneChangeNote.vue';

const { effects } = defineProps<{ effects: Schema<'RollEffects'> }>();
const describeLapsedResponses = (lines: number) =>
  bilingual(
    `正在进行的记名表决和意见调查里，有 ${count(lines)} 户已经交的回答会不再计入，因为签名的人不再是那套房的业主。`,
    `When a flat changes hands, its responses to ongoing surveys and recorded votes no longer count. Responses affected: ${count(lines)}.`,
  );
const describeLostRegistrations = (owners: number) =>
  bilingual(
    `有 ${count(owners)} 位业主的登记已经确认过，这样改会把他们的名字从那套房去掉。请先核实。`,
    `Owners with a confirmed registration whose name will be removed from their flat: ${count(owners)}. Check this first.`,
  );
const describeLostIdNumbers = (owners: number): Bilingual =>
  bilingual(
    `名册里有 ${count(owners)} 位业主的证件号码会被去掉。要保留的话，请把证件号码也填上。`,
    `Owners whose ID number will be removed from the roll: ${count(owners)}. To keep the numbers, include them too.`,
  );
const describeChangedPhones = (owners: number) =>
  bilingual(
    `有 ${count(owners)} 位业主的手机号会新登记、更改或删除。`,
    `Owners whose phone number will be added, changed or removed: ${count(owners)}.`,
  );

const warnings = computed(() => [
  ...(effects.lost_registrations ? [describeLostRegistrations(effects.lost_registrations)] : []),
  ...(effects.lost_id_numbers ? [describeLostIdNumbers(effects.lost_id_numbers)] : []),
  ...(effects.lapsing_lines > 0 ? [describeLapsedResponses(effects.lapsing_lines)] : []),
]);
</script>

<template>
  <div v-if="warnings.length > 0 || effects.changed_phones > 0">
    <p v-for="warning in warnings" :key="warning.en" class="panel warn"><strong>{{ t(warning) }}</strong></p>
    <template v-if="effects.changed_phones > 0">
      <p><strong>{{ t(describeChangedPhones(effects.changed_phones)) }}</strong></p>
      <PhoneChangeNote :owners="effects.changed_phones" />
    </template>
  </div>
</template>
