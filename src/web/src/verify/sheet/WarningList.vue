<script setup lang="ts">
/** Lists warnings about the result, on screen and in the printed report. */
import { t, type Bilingual } from '../../i18n/index.ts';

defineProps<{ warnings: readonly Bilingual[] }>();
</script>

<template>
  <ul v-if="warnings.length > 0" class="warnings">
    <li v-for="(warning, index) in warnings" :key="index">{{ t(warning) }}</li>
  </ul>
</template>
