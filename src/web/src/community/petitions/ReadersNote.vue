<script setup lang="ts">
/**
 * Tells signers who can read their name and whom they must trust. Every screen that asks for a name shows it: the first
 * in full, the others briefly.
 */
import { Eye } from 'lucide';
import AppIcon from '../../base/parts/AppIcon.vue';
import { t } from '../../i18n/index.ts';
import { TEXTS } from './words.ts';

defineProps<{ isBrief?: boolean }>();
</script>

<template>
  <p v-if="isBrief" class="small">
    <b>{{ t(TEXTS.notSecret) }}</b>
    {{ t(TEXTS.readersInBrief) }}
    <b>{{ t(TEXTS.hiddenInBrief) }}</b>
  </p>
  <p v-else class="note warn">
    <AppIcon :icon="Eye" />
    <span>
      <b>{{ t(TEXTS.hiddenFromCommittee) }}</b>
      <br />
      <b>{{ t(TEXTS.notSecret) }}</b>
      {{ t(TEXTS.readersNote) }}
      {{ t(TEXTS.operatorNote) }}
    </span>
  </p>
</template>
