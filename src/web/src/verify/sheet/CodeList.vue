<script setup lang="ts">
/** Lists digests, with hints on where to find the values to compare them with. */
import { say } from '../../base/lang.ts';
import type { Code } from './sheet.ts';

defineProps<{ codes: readonly Code[] }>();
</script>

<template>
  <dl class="terms">
    <template v-for="({ label, code, hint }, index) in codes" :key="index">
      <dt>{{ say(label) }}</dt>
      <dd><code>{{ code }}</code> <span v-if="hint" class="soft">{{ say(hint) }}</span></dd>
    </template>
  </dl>
</template>
