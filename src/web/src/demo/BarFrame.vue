<script setup lang="ts">
/** The bar that the demo and the tour show above every page, with its menu and the simulated SMS. */
import './demo.css';
import SmsCard from './SmsCard.vue';

defineProps<{ tag: string; showsSms: boolean }>();
const isOpen = defineModel<boolean>({ required: true });

document.documentElement.classList.add('with-demo-bar');
</script>

<template>
  <div class="demo-bar" @keydown.esc="isOpen = false">
    <div class="banner demo" role="note">
      <span class="demo-tag">{{ tag }}</span>
      <slot />
    </div>
    <template v-if="isOpen">
      <div class="demo-veil clear" @click="isOpen = false" />
      <slot name="menu" />
    </template>
    <SmsCard v-if="showsSms" />
    <slot name="below" />
  </div>
</template>
