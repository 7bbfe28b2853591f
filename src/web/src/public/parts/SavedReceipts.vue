<script setup lang="ts">
/** Lists the receipts that this browser has saved. */
import { ChevronRight } from 'lucide';
import AppIcon from '../../base/parts/AppIcon.vue';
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
    <button v-for="receipt in receipts" :key="receipt.number" type="button" class="go" @click="$emit('found', receipt)">
      <span class="grow">{{ t(LABEL) }} {{ receipt.number }}</span>
      <AppIcon :icon="ChevronRight" />
    </button>
  </div>
</template>
