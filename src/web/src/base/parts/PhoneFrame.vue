<script setup lang="ts">
/**
 * The layout for phone pages. The `head` slot replaces the logo, `below` appears under the header, and the default slot
 * holds the page's `main`. Screens put their main action in a final `<div class="foot">`.
 */
import ReadingTools from '../ReadingTools.vue';
import ServiceBanner from '../ServiceBanner.vue';
import BrandMark from './BrandMark.vue';

defineProps<{ name?: string | undefined; reads: () => string }>();
</script>

<template>
  <div class="phone">
    <header>
      <ServiceBanner />
      <div class="phone-head">
        <slot name="head"><BrandMark :name="name" /></slot>
        <ReadingTools :reads="reads" />
      </div>
      <slot name="below" />
    </header>
    <slot />
  </div>
</template>
