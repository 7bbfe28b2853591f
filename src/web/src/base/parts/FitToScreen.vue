<script setup lang="ts">
/** Scales a print preview down if the screen is narrower than the paper. It does not affect printing. */
import { onBeforeUnmount, onMounted, useTemplateRef } from 'vue';
import '../styles/fit-to-screen.css';

const frame = useTemplateRef<HTMLElement>('frame');
const content = useTemplateRef<HTMLElement>('content');

function fit(): void {
  if (!frame.value || !content.value) return;

  const scale = frame.value.offsetWidth / content.value.offsetWidth;
  frame.value.style.setProperty('--scale', String(scale));
  // A transform does not change the layout, so the frame would otherwise keep the unscaled height.
  frame.value.style.setProperty('--scaled-height', `${scale * content.value.offsetHeight}px`);
}

const observer = new ResizeObserver(fit);

onMounted(() => {
  if (content.value) observer.observe(content.value);
  addEventListener('resize', fit);
});

onBeforeUnmount(() => {
  observer.disconnect();
  removeEventListener('resize', fit);
});
</script>

<template>
  <div ref="frame" class="fit-to-screen">
    <div ref="content"><slot /></div>
  </div>
</template>
