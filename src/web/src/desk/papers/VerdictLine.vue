<script setup lang="ts">
/** Shows the result of the last scan in text large enough to read from a distance. */
import { useTemplateRef, watch } from 'vue';
import { t } from '../../i18n/index.ts';
import type { Verdict } from './scans.ts';

const { verdict } = defineProps<{ verdict: (Verdict & { readonly serial: string }) | undefined }>();
const line = useTemplateRef<HTMLElement>('line');
// Scroll each result into view, or the teller could miss a rejected envelope.
watch(
  () => verdict,
  (shown) => {
    if (shown) line.value?.scrollIntoView({ block: 'nearest' });
  },
  { flush: 'post' },
);
</script>

<template>
  <div ref="line" role="status">
    <p
      v-if="verdict"
      class="panel verdict"
      :class="{ good: verdict.isRoutine, warn: verdict.good && !verdict.isRoutine, bad: !verdict.good }"
    >
      <strong>{{ verdict.good ? '✓' : '✗' }} {{ t(verdict.word) }}</strong>
      {{ verdict.flat && t(verdict.flat) }}
      {{ verdict.serial }}
      {{ verdict.advice && t(verdict.advice) }}
    </p>
    <p v-if="verdict?.ownerNote" class="panel warn">{{ t(verdict.ownerNote) }}</p>
  </div>
</template>
