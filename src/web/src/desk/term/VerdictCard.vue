<script setup lang="ts">
/**
 * The first card of a screen: how things stand, in a heading and a line. The slot takes figures and the main button.
 */
import type { IconNode } from 'lucide';
import AppIcon from '../../base/parts/AppIcon.vue';
import './verdict.css';

defineProps<{ icon: IconNode; heading: string; note?: string | undefined; isWarning?: boolean | undefined }>();
</script>

<template>
  <section class="card verdict-card" :class="{ uneasy: isWarning }">
    <span class="tile minor"><AppIcon :icon="icon" /></span>
    <div class="verdict-words">
      <h2 aria-live="polite">{{ heading }}</h2>
      <p v-if="note">{{ note }}</p>
    </div>
    <slot />
  </section>
</template>
