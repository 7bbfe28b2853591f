<script setup lang="ts">
/** A button with an icon before its label. */
import type { IconNode } from 'lucide';
import AppIcon from '../base/parts/AppIcon.vue';
import { t, type Bilingual } from '../i18n/index.ts';

defineProps<{ icon: IconNode; label: Bilingual }>();
</script>

<template>
  <button type="button" class="button">
    <AppIcon :icon="icon" />{{ t(label) }}
  </button>
</template>
