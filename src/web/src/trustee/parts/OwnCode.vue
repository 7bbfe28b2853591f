<script setup lang="ts">
/** This trustee's digits as a QR code for the others to scan. */
import { say } from '../../base/lang.ts';
import QrCode from '../../base/QrCode.vue';
import { groupsOfSpeaker } from '../../participants/digits.ts';
import { T } from '../words.ts';

defineProps<{ digest: string; own: number }>();
</script>

<template>
  <div class="own-code">
    <QrCode :text="groupsOfSpeaker(digest, own).join('')" :label="say(T.ownCode)" />
    <p class="hint" aria-hidden="true">{{ say(T.ownCode) }}</p>
  </div>
</template>
