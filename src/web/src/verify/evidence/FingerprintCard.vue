<script setup lang="ts">
/**
 * Asks the user to compare the key's fingerprint with the stairwell poster, since a forger could sign with another key.
 */
import { say } from '../../base/lang.ts';
import { E } from './words.ts';

defineProps<{ fingerprint: string }>();
</script>

<template>
  <p class="card fingerprint">
    {{ say(E.fingerprint) }} <code>{{ fingerprint }}</code>
    <span class="hint">{{ say(E.compareFingerprint) }}</span>
  </p>
</template>
