<script setup lang="ts">
/** Lists the receipts that this browser has saved. */
import GoRow from '../../base/parts/GoRow.vue';
import { bilingual, t } from '../../i18n/index.ts';
import type { Kept } from './kept.ts';
import { listReceipts } from './receipts.ts';

const { scope } = defineProps<{ scope: string }>();
defineEmits<{ found: [Kept] }>();

const LABEL = bilingual('查看回执', 'Open receipt');
const receipts = listReceipts(scope);
</script>

<template>
  <div v-if="receipts.length > 0" class="card lines">
    <GoRow v-for="receipt in receipts" :key="receipt.number" @click="$emit('found', receipt)">
      <span class="grow">{{ t(LABEL) }} {{ receipt.number }}</span>
    </GoRow>
  </div>
</template>
