<script setup lang="ts">
/** A tag (代录) showing that someone entered an item on behalf of another organisation. */
import { t } from '../../i18n/index.ts';
import { describeRelay, type Enterer } from '../relay.ts';

defineProps<{ by: Enterer | undefined }>();
</script>

<template>
  <span v-if="by" class="tag warn">{{ t(describeRelay(by)) }}</span>
</template>
