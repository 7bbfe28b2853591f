<script setup lang="ts">
/** Lists warnings about the result, on screen and in the printed report. */
import type { Said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';

defineProps<{ warnings: readonly Said[] }>();
</script>

<template>
  <ul v-if="warnings.length > 0" class="warnings">
    <li v-for="(warning, index) in warnings" :key="index">{{ say(warning) }}</li>
  </ul>
</template>
