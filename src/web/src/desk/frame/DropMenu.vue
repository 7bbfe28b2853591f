<script setup lang="ts">
/**
 * A few choices under a button. It closes after a choice, with Esc, and when the mouse or the keyboard goes elsewhere.
 */
import { onBeforeUnmount, onMounted, ref, useId, useTemplateRef } from 'vue';

const open = ref(false);
const id = useId();
const whole = useTemplateRef<HTMLElement>('whole');
const button = useTemplateRef<HTMLElement>('button');

function closeIfOutside({ target }: Event): void {
  if (!whole.value?.contains(target as Node)) open.value = false;
}
function close(): void {
  open.value = false;
  button.value?.focus();
}
const LEAVING = ['mousedown', 'focusin'];
onMounted(() => LEAVING.forEach((name) => document.addEventListener(name, closeIfOutside)));
onBeforeUnmount(() => LEAVING.forEach((name) => document.removeEventListener(name, closeIfOutside)));
</script>

<template>
  <div ref="whole" class="drop-menu" @keydown.esc="close">
    <button ref="button" type="button" :aria-expanded="open" :aria-controls="id" @click="open = !open"
      ><slot name="button" /></button
    >
    <div v-if="open" :id="id" class="choices" @click="close"><slot /></div>
  </div>
</template>
