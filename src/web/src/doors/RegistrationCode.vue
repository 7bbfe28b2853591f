<script setup lang="ts">
/** The QR code that opens the registration form with this flat filled in. */
import { computed } from 'vue';
import QrCode from '../base/QrCode.vue';
import { t, type Bilingual } from '../i18n/index.ts';
import type { Flat } from './stairs.ts';
import { TEXTS } from './words.ts';

const { community, flat } = defineProps<{ community: string; flat: Flat; advice: Bilingual }>();
const link = computed(() => {
  const address = JSON.stringify([flat.building, flat.stair, flat.room]);
  return `${location.origin}/e/${community}#/register/${encodeURIComponent(address)}`;
});
</script>

<template>
  <div class="invite">
    <QrCode :text="link" :label="t(TEXTS.registrationCode)" />
    <p><b>{{ t(TEXTS.scanToRegister) }}</b> {{ t(advice) }}</p>
  </div>
</template>
