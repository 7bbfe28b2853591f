<script setup lang="ts">
/** A row that leads somewhere: a link if it has an address, and otherwise a button. */
import { ChevronRight, type IconNode } from 'lucide';
import AppIcon from '../../base/parts/AppIcon.vue';
import { t, type Bilingual } from '../../i18n/index.ts';

defineProps<{ icon: IconNode; label: Bilingual; href?: string }>();
</script>

<template>
  <component :is="href ? 'a' : 'button'" class="go" :href="href" :type="href ? undefined : 'button'">
    <AppIcon :icon="icon" />
    <span class="grow">{{ t(label) }}</span>
    <AppIcon :icon="ChevronRight" />
  </component>
</template>
