<script setup lang="ts">
/**
 * The frame of a page for phones. The slot `head` takes the place of the logo, `below` stands under the head, and the
 * default slot is the page's `main`. A screen ends with `<div class="foot">` for the way on.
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
