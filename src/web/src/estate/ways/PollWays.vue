<script setup lang="ts">
/** Loads a poll, and asks for one of some ways to vote in it. */
import { fetchJson } from '../../base/api.ts';
import { ask } from '../../base/asked.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { titleOf } from '../../base/poll-title.ts';
import type { Way } from '../../base/requests/request.ts';
import RequestForm from '../../base/requests/RequestForm.vue';

const { poll, ways } = defineProps<{ poll: string; ways: readonly Way[] }>();
const pollQuery = ask(() => fetchJson(`polls/${encodeURIComponent(poll)}`, { fresh: true }));
</script>

<template>
  <AskedPart v-slot="{ value }" :asked="pollQuery">
    <p class="small soft" lang="zh-CN">{{ titleOf(value) }}</p>
    <RequestForm :poll="value" :ways="ways"><slot /></RequestForm>
  </AskedPart>
</template>
