<script setup lang="ts">
/** A badge with the number of pending tasks. It is hidden when there are none. */
import { said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';

defineProps<{ count: number }>();
const WAITING = said('件待办', ' to do');
</script>

<template>
  <span v-if="count > 0" class="badge">{{ count }}<span class="unseen">{{ say(WAITING) }}</span></span>
</template>
