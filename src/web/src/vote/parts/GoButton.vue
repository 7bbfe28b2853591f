<script setup lang="ts">
/** A line that leads away from the ballot: to paper, or to help. */
import { ChevronRight, type IconNode } from 'lucide';
import AppIcon from '../../base/parts/AppIcon.vue';

defineProps<{ icon: IconNode }>();
</script>

<template>
  <button type="button" class="go"
    ><AppIcon :icon="icon" /><span class="grow"><slot /></span><AppIcon :icon="ChevronRight" /></button
  >
</template>
