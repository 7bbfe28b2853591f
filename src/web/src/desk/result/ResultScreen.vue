<script setup lang="ts">
/** 结果: whom the count waits for, then the summary to print and the record to keep. */
import { ask } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { api, read } from '../client.ts';
import { linkTo } from '../link.ts';
import SheetButton from '../parts/SheetButton.vue';
import CountTrustees from './CountTrustees.vue';
import SummaryTable from './SummaryTable.vue';
import TiePart from './TiePart.vue';
import { T } from './words.ts';

const { community, poll } = defineProps<{ community: string; poll: string }>();
const asked = ask(async () => {
  const params = { path: { poll } };
  const { state } = await read(api.GET('/api/v1/communities/{community}/polls/{poll}', { params: { path: { community, poll } } }));
  if (state === 'closed') return { count: await read(api.GET('/api/v1/public/polls/{poll}/count', { params })) };
  if (!['counted', 'published', 'final', 'filed'].includes(state)) return {};
  return { result: await read(api.GET('/api/v1/public/polls/{poll}/result', { params })) };
});
</script>

<template>
  <h1>{{ say(T.result) }}</h1>
  <AskedPart v-slot="{ value: { count, result } }" :asked="asked">
    <template v-if="result">
      <p class="actions">
        <RouterLink v-if="result.state !== 'filed'" class="button main" :to="linkTo('', community, poll)">{{ say(T.next) }}</RouterLink>
        <SheetButton :community="community" :poll="poll" sheet="summary" :name="say(T.sheet)" />
        <a class="button" :href="`/api/v1/public/polls/${poll}/record`" download="record.zip">{{ say(T.record) }}</a>
      </p>
      <template v-for="(item, index) in result.certified.items" :key="index">
        <TiePart v-if="item.type === 'committee' && item.readings.by_rule.ties.length > 0" :community="community" :poll="poll" :item="item" :published="result.state !== 'counted'" />
      </template>
      <p><strong><span lang="zh-CN">{{ result.title }}</span> {{ say(T.summary) }}</strong></p>
      <SummaryTable :result="result" />
    </template>
    <p v-else-if="count?.stage === 'paper'" class="panel">{{ say(T.papers) }} <RouterLink :to="linkTo('count', community, poll)">{{ say(T.toCount) }}</RouterLink></p>
    <section v-else-if="count" class="card">
      <h2>{{ say(T.trustees) }}</h2>
      <CountTrustees :community="community" :count="count" @changed="asked.again()" />
      <button type="button" class="button" @click="asked.again()">{{ say(T.refresh) }}</button>
    </section>
    <p v-else class="panel">{{ say(T.when) }}</p>
  </AskedPart>
</template>
