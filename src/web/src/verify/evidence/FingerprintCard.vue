<script setup lang="ts">
/** Anybody can sign with a key of their own, so the reader is asked to compare this one with the stair's poster. */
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
