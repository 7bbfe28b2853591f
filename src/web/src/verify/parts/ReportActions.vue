<script setup lang="ts">
/** The buttons that print a report and save the file that it is about. */
import { Download } from 'lucide';
import { saveBytes } from '../../base/save.ts';
import IconButton from '../../guide/IconButton.vue';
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
      <IconButton :icon="Download" :label="saveLabel" @click="saveBytes(fetched, fileName)" />
      <p class="hint">{{ t(EVIDENCE_TEXTS.saveHint) }}</p>
    </template>
  </div>
</template>
