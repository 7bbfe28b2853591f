<script setup lang="ts">
/**
 * Warns that responses are not secret, and says who reads them. Above the answers it is one line, which opens to the
 * full text.
 */
import { ChevronDown, Eye } from 'lucide';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import type { NamedList } from './list.ts';
import { describeReaders, getReadersLabel, T } from './words.ts';

defineProps<{ list: NamedList; isBrief?: boolean }>();
</script>

<template>
  <details v-if="isBrief" class="panel warn small list-readers">
    <summary class="is-warn"
      ><AppIcon :icon="Eye" /><b class="grow">{{ say(getReadersLabel(list)) }}</b><AppIcon
        :icon="ChevronDown"
      /></summary
    >
    <p>{{ say(describeReaders(list)) }}</p>
  </details>
  <p v-else class="note warn"
    ><AppIcon :icon="Eye" /><span><b>{{ say(T.notSecret) }}</b> {{ say(describeReaders(list)) }}</span></p
  >
</template>
