<script setup lang="ts">
/** A message with the icon of its tone. */
import { CircleCheck, CircleX, TriangleAlert } from 'lucide';
import AppIcon from '../base/parts/AppIcon.vue';
import { t, type Bilingual } from '../i18n/index.ts';

defineProps<{ tone: keyof typeof ICONS; text: Bilingual }>();

const ICONS = { good: CircleCheck, warn: TriangleAlert, bad: CircleX };
</script>

<template>
  <p class="note" :class="tone">
    <AppIcon :icon="ICONS[tone]" />{{ t(text) }}
  </p>
</template>
