<script setup lang="ts">
/** Shows the notes which mean that the roll may be wrong or incomplete. */
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { TEXTS } from './words.ts';

defineProps<{ warnings: readonly Schema<'ImportNote'>[] }>();
</script>

<template>
  <p v-for="warning in warnings" :key="warning.zh" class="panel warn">
    <strong>{{ t(TEXTS.toCheck) }}</strong>
    {{ t(warning) }}
  </p>
</template>
