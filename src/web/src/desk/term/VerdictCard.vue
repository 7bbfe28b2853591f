<script setup lang="ts">
/** The status summary at the top of a screen. The slot holds key figures and the primary button. */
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
