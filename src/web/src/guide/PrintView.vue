<script setup lang="ts">
/** Replaces the page with a print preview. */
import { Printer } from 'lucide';
import { onBeforeUnmount, onMounted, useTemplateRef } from 'vue';
import { said, type Said } from '../audit/said.ts';
import { say } from '../base/lang.ts';
import AppIcon from '../base/parts/AppIcon.vue';
import FitToScreen from '../base/parts/FitToScreen.vue';
import './preview.css';

defineProps<{ note: Said }>();
defineEmits<{ close: [] }>();
const first = useTemplateRef<HTMLElement>('first');
const opener = document.activeElement as HTMLElement | null;

onMounted(() => {
  document.body.classList.add('previews');
  first.value?.focus();
});
onBeforeUnmount(() => {
  document.body.classList.remove('previews');
  opener?.focus();
});

const print = (): void => window.print();
const PREVIEW = said('打印预览', 'Print preview');
const PRINT = said('打印', 'Print');
const BACK = said('返回', 'Back');
</script>

<template>
  <Teleport to="body">
    <main class="preview">
      <div class="bar">
        <h1>{{ say(PREVIEW) }}</h1>
        <p>{{ say(note) }}</p>
        <button ref="first" type="button" class="button main" @click="print"
          ><AppIcon :icon="Printer" />{{ say(PRINT) }}</button
        >
        <button type="button" class="button" @click="$emit('close')">{{ say(BACK) }}</button>
      </div>
      <FitToScreen
        ><div class="sheets"><slot /></div></FitToScreen
      >
    </main>
  </Teleport>
</template>
