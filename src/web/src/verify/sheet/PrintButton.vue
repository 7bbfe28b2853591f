<script setup lang="ts">
/** Shows the report as it will be printed. */
import { Printer } from 'lucide';
import { ref } from 'vue';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import PrintView from '../../guide/PrintView.vue';
import ReportSheet from './ReportSheet.vue';
import { S, type Sheet } from './sheet.ts';

defineProps<{ sheet: Sheet; main?: boolean }>();
const isShown = ref(false);
</script>

<template>
  <div class="print">
    <button type="button" class="button" :class="{ main }" @click="isShown = true"
      ><AppIcon :icon="Printer" />{{ say(S.print) }}</button
    >
    <PrintView v-if="isShown" :note="S.printNote" @close="isShown = false"><ReportSheet :sheet="sheet" /></PrintView>
  </div>
</template>
