<script setup lang="ts">
/** Shows what undoing a take-down would publish. Loading it is logged. */
import { ask } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import type { TakeDownMark } from '../../base/take-down.ts';
import { api, read } from '../client.ts';
import { labelled } from '../words.ts';
import { T } from './words.ts';

const { community, mark } = defineProps<{ community: string; mark: TakeDownMark }>();
const textQuery = ask(() =>
  read(
    api.GET('/api/v1/communities/{community}/take-downs/{take_down}/text', {
      params: { path: { community, take_down: mark.id } },
    }),
  ),
);
</script>

<template>
  <AskedPart v-slot="{ value: { title, text, annexes } }" :asked="textQuery">
    <div class="panel">
      <p lang="zh-CN"><b>{{ title }}</b></p>
      <p v-if="mark.scope !== 'files'" class="text" lang="zh-CN">{{ text }}</p>
      <p v-for="annex in annexes" :key="annex.sha256">{{ say(labelled(T.annex, annex.title)) }}</p>
      <p v-if="annexes.length > 0"><b>{{ say(T.annexesClosed) }}</b></p>
    </div>
  </AskedPart>
</template>
