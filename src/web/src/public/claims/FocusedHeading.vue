<script setup lang="ts">
/** The heading of a step that takes the place of another one, where the address does not change. */
import { onMounted, useTemplateRef } from 'vue';

const heading = useTemplateRef<HTMLElement>('heading');
onMounted(() => {
  scrollTo(0, 0);
  heading.value?.focus();
});
</script>

<template>
  <h1 ref="heading" tabindex="-1"><slot /></h1>
</template>
