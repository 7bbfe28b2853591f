<script setup lang="ts">
/** The facts that could change a reader's conclusion, on the screen and on the printed report. */
import type { Said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';

defineProps<{ warnings: readonly Said[] }>();
</script>

<template>
  <ul v-if="warnings.length > 0" class="warnings">
    <li v-for="(warning, index) in warnings" :key="index">{{ say(warning) }}</li>
  </ul>
</template>
