<script setup lang="ts">
/**
 * A row that leads somewhere: a link if it has an address, and otherwise a button. The slot follows the label, or takes
 * its place.
 */
import { ChevronRight, type IconNode } from 'lucide';
import { t, type Bilingual } from '../../i18n/index.ts';
import AppIcon from './AppIcon.vue';

defineProps<{ icon?: IconNode; label?: Bilingual; href?: string }>();
</script>

<template>
  <component :is="href ? 'a' : 'button'" class="go" :href="href" :type="href ? undefined : 'button'">
    <AppIcon v-if="icon" :icon="icon" />
    <span v-if="label" class="grow">{{ t(label) }}</span>
    <slot />
    <AppIcon :icon="ChevronRight" />
  </component>
</template>
