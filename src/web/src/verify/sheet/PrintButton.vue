<script setup lang="ts">
/** Shows the report as it will be printed. */
import { Printer } from 'lucide';
import { ref } from 'vue';
import IconButton from '../../guide/IconButton.vue';
import PrintView from '../../guide/PrintView.vue';
import ReportSheet from './ReportSheet.vue';
import { SHEET_TEXTS, type Sheet } from './sheet.ts';

defineProps<{ sheet: Sheet; main?: boolean }>();
const isShown = ref(false);
</script>

<template>
  <div>
    <IconButton :class="{ main }" :icon="Printer" :label="SHEET_TEXTS.print" @click="isShown = true" />
    <PrintView v-if="isShown" :note="SHEET_TEXTS.printNote" @close="isShown = false">
      <ReportSheet :sheet="sheet" />
    </PrintView>
  </div>
</template>
