<script setup lang="ts">
/** A navigation row that opens a side screen, such as paper voting or help. */
import { ChevronRight, type IconNode } from 'lucide';
import AppIcon from '../../base/parts/AppIcon.vue';

defineProps<{ icon: IconNode }>();
</script>

<template>
  <button type="button" class="go">
    <AppIcon :icon="icon" />
    <span class="grow"><slot /></span>
    <AppIcon :icon="ChevronRight" />
  </button>
</template>
