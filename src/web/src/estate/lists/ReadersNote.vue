<script setup lang="ts">
/** Warns that responses are not secret, and says who reads them. A list's first screen shows the full text, the others a single line. */
import { Eye } from 'lucide';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import type { NamedList } from './list.ts';
import { describeReaders, T } from './words.ts';

defineProps<{ list: NamedList; isBrief?: boolean }>();
</script>

<template>
  <p v-if="isBrief" class="small"><b>{{ say(T.notSecret) }}</b> {{ say(T.readersNote) }}</p>
  <p v-else class="note warn"
    ><AppIcon :icon="Eye" /><span><b>{{ say(T.notSecret) }}</b> {{ say(describeReaders(list)) }}</span></p
  >
</template>
