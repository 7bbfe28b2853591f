<script setup lang="ts">
/** Stands on every screen of a list: it is not secret, and who reads it. In full on the first, as one line on the others. */
import { Eye } from 'lucide';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import type { NamedList } from './list.ts';
import { describeReaders, T } from './words.ts';

defineProps<{ list: NamedList; isBrief?: boolean }>();
</script>

<template>
  <p v-if="isBrief" class="small"><b>{{ say(T.notSecret) }}</b> {{ say(T.readers) }}</p>
  <p v-else class="note warn"><AppIcon :icon="Eye" /><span><b>{{ say(T.notSecret) }}</b> {{ say(describeReaders(list)) }}</span></p>
</template>
