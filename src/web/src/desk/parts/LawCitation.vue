<script setup lang="ts">
/** Cites a law. Its name is never translated, so it is marked as Chinese for screen readers. */
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { citationPrefix, citeLaw } from '../law.ts';

defineProps<{ law: Schema<'Citation'> }>();
</script>

<template>
  <template v-if="law.basis === 'A'">{{ t(citeLaw(law)) }}</template>
  <template v-else>
    {{ t(citationPrefix(law.basis)) }}<span lang="zh-CN">{{ law.source }}</span>
  </template>
</template>
