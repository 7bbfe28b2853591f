<script setup lang="ts">
/**
 * Asks the user to compare the key's fingerprint with the stairwell poster, since a forger could sign with another key.
 */
import { t } from '../../i18n/index.ts';
import { EVIDENCE_TEXTS } from './words.ts';

defineProps<{ fingerprint: string }>();
</script>

<template>
  <p class="card fingerprint">
    {{ t(EVIDENCE_TEXTS.fingerprint) }}
    <code>{{ fingerprint }}</code>
    <span class="hint">{{ t(EVIDENCE_TEXTS.compareFingerprint) }}</span>
  </p>
</template>
