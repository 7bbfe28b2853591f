<script setup lang="ts">
/** A Lucide icon, as in `<AppIcon :icon="House" />`. Icons are decorative, so each needs a text label beside it. */
import type { IconNode } from 'lucide';
import { h, type VNode } from 'vue';

const { icon } = defineProps<{ icon: IconNode }>();
const IconShapes = (): VNode[] => icon.map(([tag, attributes]) => h(tag, attributes));
</script>

<template>
  <svg class="icon" viewBox="0 0 24 24" aria-hidden="true"><IconShapes /></svg>
</template>
