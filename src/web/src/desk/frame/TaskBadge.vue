<script setup lang="ts">
/** A badge with the number of pending tasks. It is hidden when there are none. */
import { bilingual, t } from '../../i18n/index.ts';

defineProps<{ count: number }>();
const WAITING = bilingual('件待办', ' to do');
</script>

<template>
  <span v-if="count > 0" class="badge">
    {{ count }}<span class="unseen">{{ t(WAITING) }}</span>
  </span>
</template>
