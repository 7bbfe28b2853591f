<script setup lang="ts">
/** What became of the last envelope, large enough to be read from the scanner. */
import { useTemplateRef, watch } from 'vue';
import { say } from '../../base/lang.ts';
import type { Verdict } from './scans.ts';

const { verdict } = defineProps<{ verdict: (Verdict & { readonly serial: string }) | undefined }>();
const line = useTemplateRef<HTMLElement>('line');
// The teller has to see each verdict: one that lies below the window could lose its envelope.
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
    <p v-if="verdict" class="panel verdict" :class="verdict.good ? 'good' : 'bad'">
      <strong>{{ verdict.good ? '✓' : '✗' }} {{ say(verdict.word) }}</strong>
      {{ verdict.flat && say(verdict.flat) }} {{ verdict.serial }} {{ verdict.advice && say(verdict.advice) }}
    </p>
  </div>
</template>
