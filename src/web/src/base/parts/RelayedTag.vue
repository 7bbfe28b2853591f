<script setup lang="ts">
/** A tag (代录) showing that someone entered an item on behalf of another organisation. */
import { say } from '../lang.ts';
import { describeRelay, type Enterer } from '../relay.ts';

defineProps<{ by: Enterer | undefined }>();
</script>

<template>
  <span v-if="by" class="tag warn">{{ say(describeRelay(by)) }}</span>
</template>
