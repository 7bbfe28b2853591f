<script setup lang="ts">
/** A dropdown menu. It closes on selection, on Esc, and when a click or the focus lands outside it. */
import { onBeforeUnmount, onMounted, ref, useId, useTemplateRef } from 'vue';

const isOpen = ref(false);
const id = useId();
const root = useTemplateRef<HTMLElement>('root');
const button = useTemplateRef<HTMLElement>('button');

function closeIfOutside({ target }: Event): void {
  if (!root.value?.contains(target as Node)) isOpen.value = false;
}

function close(): void {
  isOpen.value = false;
  button.value?.focus();
}

const DISMISS_EVENTS = ['mousedown', 'focusin'];
onMounted(() => DISMISS_EVENTS.forEach((name) => document.addEventListener(name, closeIfOutside)));
onBeforeUnmount(() => DISMISS_EVENTS.forEach((name) => document.removeEventListener(name, closeIfOutside)));
</script>

<template>
  <div ref="root" class="drop-menu" @keydown.esc="close">
    <button ref="button" type="button" :aria-expanded="isOpen" :aria-controls="id" @click="isOpen = !isOpen">
      <slot name="button" />
    </button>
    <div v-if="isOpen" :id="id" class="choices" @click="close"><slot /></div>
  </div>
</template>
