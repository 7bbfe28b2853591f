<script setup lang="ts">
/** This trustee's digits as a QR code for the others to scan. */
import QrCode from '../../base/QrCode.vue';
import { t } from '../../i18n/index.ts';
import { groupsOfSpeaker } from '../../participants/digits.ts';
import { TEXTS } from '../words.ts';

defineProps<{ digest: string; own: number }>();
</script>

<template>
  <div class="own-code">
    <QrCode :text="groupsOfSpeaker(digest, own).join('')" :label="t(TEXTS.ownCode)" />
    <p class="hint" aria-hidden="true">{{ t(TEXTS.ownCode) }}</p>
  </div>
</template>
