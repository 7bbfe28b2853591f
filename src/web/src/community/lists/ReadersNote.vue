<script setup lang="ts">
/**
 * Warns that responses are not secret, and says who reads them. Above the answers it is one line, which opens to the
 * full text.
 */
import { ChevronDown, Eye } from 'lucide';
import AppIcon from '../../base/parts/AppIcon.vue';
import { t } from '../../i18n/index.ts';
import type { NamedList } from './list.ts';
import { describeReaders, getReadersLabel, TEXTS } from './words.ts';

defineProps<{ list: NamedList; isBrief?: boolean }>();
</script>

<template>
  <details v-if="isBrief" class="panel warn small list-readers">
    <summary class="is-warn">
      <AppIcon :icon="Eye" />
      <b class="grow">{{ t(getReadersLabel(list)) }}</b>
      <AppIcon :icon="ChevronDown" />
    </summary>
    <p>{{ t(describeReaders(list)) }}</p>
  </details>
  <p v-else class="note warn">
    <AppIcon :icon="Eye" />
    <span><b>{{ t(TEXTS.notSecret) }}</b> {{ t(describeReaders(list)) }}</span>
  </p>
</template>
