<script setup lang="ts">
/** Lets staff confirm a name, ID number or area that the service has refused as unusual. */
import { ref, watch } from 'vue';
import type { Refused } from '../../base/api.ts';
import type { Schema } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';

const { problem, values } = defineProps<{
  problem: Refused | undefined;
  /** The form's values as one text. A confirmation only holds for the values that were refused. */
  values: string;
}>();
const confirmed = defineModel<Schema<'UnusualValue'>[]>({ required: true });

const LABEL = bilingual('已经对着证件核对过，确实如此', 'I have checked the documents, and this is right');
const CODES: readonly Schema<'UnusualValue'>[] = [
  'area_implausible',
  'owner_placeholder',
  'owner_deceased',
  'two_owners_unclear',
  'id_check_digit',
  'minor_without_guardian',
];

const refusedCodes = ref<Schema<'UnusualValue'>[]>([]);

watch(
  () => problem,
  (refused) => {
    const codes = CODES.filter((code) => refused?.fields.some((field) => field.code === code));
    if (codes.length === 0) return;

    refusedCodes.value = [...new Set([...refusedCodes.value, ...codes])];
    confirmed.value = [];
  },
);
watch(
  () => values,
  () => {
    refusedCodes.value = [];
    confirmed.value = [];
  },
);

function toggle(): void {
  confirmed.value = confirmed.value.length > 0 ? [] : [...refusedCodes.value];
}
</script>

<template>
  <label v-if="refusedCodes.length > 0" class="choice">
    <input type="checkbox" :checked="confirmed.length > 0" @change="toggle" />
    <span>{{ t(LABEL) }}</span>
  </label>
</template>
