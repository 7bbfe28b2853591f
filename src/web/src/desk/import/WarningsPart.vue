<script setup lang="ts">
/** Shows the notes which mean that the roll may be wrong or incomplete. */
import type { Schema } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import { T } from './words.ts';

defineProps<{ warnings: readonly Schema<'ImportNote'>[] }>();
</script>

<template>
  <p v-for="warning in warnings" :key="warning.zh" class="panel warn">
    <strong>{{ say(T.toCheck) }}</strong> {{ say(warning) }}
  </p>
</template>
