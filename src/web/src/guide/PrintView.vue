<script setup lang="ts">
/** Replaces the page with a print preview. */
import { Printer } from 'lucide';
import { onBeforeUnmount, onMounted, useTemplateRef } from 'vue';
import AppIcon from '../base/parts/AppIcon.vue';
import FitToScreen from '../base/parts/FitToScreen.vue';
import { bilingual, t, type Bilingual } from '../i18n/index.ts';
import './preview.css';

defineProps<{ note: Bilingual }>();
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
const PREVIEW = bilingual('打印预览', 'Print preview');
const PRINT = bilingual('打印', 'Print');
const BACK = bilingual('返回', 'Back');
</script>

<template>
  <Teleport to="body">
    <main class="preview">
      <div class="bar">
        <h1>{{ t(PREVIEW) }}</h1>
        <p>{{ t(note) }}</p>
        <button ref="first" type="button" class="button main" @click="print">
          <AppIcon :icon="Printer" />{{ t(PRINT) }}
        </button>
        <button type="button" class="button" @click="$emit('close')">{{ t(BACK) }}</button>
      </div>
      <FitToScreen>
        <div class="sheets"><slot /></div>
      </FitToScreen>
    </main>
  </Teleport>
</template>
