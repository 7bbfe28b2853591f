<script setup lang="ts">
/** Shows the warnings, notes and further figures that belong below the winners. */
import { t } from '../../i18n/index.ts';
import type { Remarks } from './remarks.ts';
import { TEXTS } from './ruling-words.ts';

defineProps<{ remarks: Remarks }>();
</script>

<template>
  <div class="disclosure">
    <div v-if="remarks.warnings.length > 0" class="panel warn">
      <p><b>{{ t(TEXTS.disclosure) }}</b></p>
      <p v-for="(line, index) in remarks.warnings" :key="index">{{ t(line) }}</p>
    </div>
    <p v-if="remarks.figures.length > 0" class="soft small">{{ remarks.figures.map(t).join(' ') }}</p>
    <p v-if="remarks.notes.length > 0" class="small">
      {{ t(TEXTS.notes) }}
      <template v-for="(line, index) in remarks.notes" :key="index">
        <br />{{ t(line) }}
      </template>
    </p>
  </div>
</template>
