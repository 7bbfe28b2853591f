<script setup lang="ts">
/** Prints one of a poll's printouts. */
import type { operations } from '../../api/types.ts';
import { bilingual, t } from '../../i18n/index.ts';
import PrintButton from './PrintButton.vue';

defineProps<{
  community: string;
  poll: string;
  sheet: operations['filing_print_sheet']['parameters']['path']['sheet'];
  name: string;
}>();

const PRINT = bilingual('打印', 'Print (in Chinese): ');
</script>

<template>
  <PrintButton
    :path="`/api/v1/communities/${community}/polls/${poll}/sheets/${sheet}`"
    :name="t(PRINT) + name"
    :title="name"
    prints-at-once
  />
</template>
