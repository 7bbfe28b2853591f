<script setup lang="ts">
/** The buttons that print a report and save the file that it is about. */
import { Download } from 'lucide';
import AppIcon from '../../base/parts/AppIcon.vue';
import { saveBytes } from '../../base/save.ts';
import { t, type Bilingual } from '../../i18n/index.ts';
import { EVIDENCE_TEXTS } from '../evidence/words.ts';
import PrintButton from '../sheet/PrintButton.vue';
import type { Sheet } from '../sheet/sheet.ts';

const { main = false } = defineProps<{
  sheet: Sheet | undefined;
  /** The verified file, if the page downloaded it. */
  fetched: Blob | undefined;
  fileName: string;
  saveLabel: Bilingual;
  main?: boolean;
}>();
</script>

<template>
  <div class="report-actions">
    <PrintButton v-if="sheet" :sheet="sheet" :main="main" />
    <slot />
    <template v-if="fetched">
      <button type="button" class="button" @click="saveBytes(fetched, fileName)">
        <AppIcon :icon="Download" />{{ t(saveLabel) }}
      </button>
      <p class="hint">{{ t(EVIDENCE_TEXTS.saveHint) }}</p>
    </template>
  </div>
</template>
