<script setup lang="ts">
/** Shows the report as it will be printed. */
import { Printer } from 'lucide';
import { ref } from 'vue';
import AppIcon from '../../base/parts/AppIcon.vue';
import PrintView from '../../guide/PrintView.vue';
import { t } from '../../i18n/index.ts';
import ReportSheet from './ReportSheet.vue';
import { SHEET_TEXTS, type Sheet } from './sheet.ts';

defineProps<{ sheet: Sheet; main?: boolean }>();
const isShown = ref(false);
</script>

<template>
  <div>
    <button type="button" class="button" :class="{ main }" @click="isShown = true">
      <AppIcon :icon="Printer" />{{ t(SHEET_TEXTS.print) }}
    </button>
    <PrintView v-if="isShown" :note="SHEET_TEXTS.printNote" @close="isShown = false">
      <ReportSheet :sheet="sheet" />
    </PrintView>
  </div>
</template>
