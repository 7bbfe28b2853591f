<script setup lang="ts">
/** A collapsible section for details that most users do not need, such as legal wording, full figures and checksums. */
import { ChevronDown, type IconNode } from 'lucide';
import AppIcon from './AppIcon.vue';

defineProps<{ title: string; hint?: string | undefined; icon?: IconNode }>();
</script>

<template>
  <details class="fold">
    <summary>
      <AppIcon v-if="icon" :icon="icon" />
      <span class="grow">{{ title }} <span v-if="hint" class="soft small">{{ hint }}</span></span>
      <AppIcon :icon="ChevronDown" />
    </summary>
    <div><slot /></div>
  </details>
</template>
