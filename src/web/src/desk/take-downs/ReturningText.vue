<script setup lang="ts">
/** Shows what undoing a take-down would publish. Loading it is logged. */
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery } from '../../base/query.ts';
import type { TakeDownMark } from '../../base/take-down.ts';
import { t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import { labelled } from '../words.ts';
import { TEXTS } from './words.ts';

const { community, mark } = defineProps<{ community: string; mark: TakeDownMark }>();
const textQuery = useQuery(() =>
  api.GET('/api/v1/communities/{community}/take-downs/{take_down}/text', {
    params: { path: { community, take_down: mark.id } },
  }),
);
</script>

<template>
  <AskedPart v-slot="{ value: { title, text, annexes } }" :asked="textQuery">
    <div class="panel">
      <p lang="zh-CN"><b>{{ title }}</b></p>
      <p v-if="mark.scope !== 'files'" class="text" lang="zh-CN">{{ text }}</p>
      <p v-for="annex in annexes" :key="annex.sha256">{{ t(labelled(TEXTS.annex, annex.title)) }}</p>
      <p v-if="annexes.length > 0"><b>{{ t(TEXTS.annexesClosed) }}</b></p>
    </div>
  </AskedPart>
</template>
