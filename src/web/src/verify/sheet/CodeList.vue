<script setup lang="ts">
/** Lists digests, with hints on where to find the values to compare them with. */
import { t } from '../../i18n/index.ts';
import type { Code } from './sheet.ts';

defineProps<{ codes: readonly Code[] }>();
</script>

<template>
  <dl class="terms">
    <template v-for="({ label, code, hint }, index) in codes" :key="index">
      <dt>{{ t(label) }}</dt>
      <dd><code>{{ code }}</code> <span v-if="hint" class="soft">{{ t(hint) }}</span></dd>
    </template>
  </dl>
</template>
