<script setup lang="ts">
/** 结果: whom the count waits for, then the summary to print and the record to keep. */
import { shallowRef, useTemplateRef } from 'vue';
import { ask } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { api, read } from '../client.ts';
import { linkTo } from '../link.ts';
import SheetView from '../parts/SheetView.vue';
import CountTrustees from './CountTrustees.vue';
import SummaryTable from './SummaryTable.vue';
import { T } from './words.ts';

const { community, poll } = defineProps<{ community: string; poll: string }>();
const asked = ask(async () => {
  const params = { path: { poll } };
  const { state } = await read(api.GET('/api/v1/communities/{community}/polls/{poll}', { params: { path: { community, poll } } }));
  if (state === 'closed') return { count: await read(api.GET('/api/v1/public/polls/{poll}/count', { params })) };
  if (!['counted', 'published', 'final', 'filed'].includes(state)) return {};
  const [result, own] = await Promise.all([read(api.GET('/api/v1/public/polls/{poll}/result', { params })), read(api.GET('/api/v1/public/polls/{poll}', { params }))]);
  return { result, title: `${own.community_name} ${own.title}` };
});

const PRINTED =
  '@page{size:A4;margin:18mm}body{max-width:174mm;margin:0 auto;color:#000;font-size:11pt}.page{padding:4mm}h2{font-size:13pt;break-after:avoid}p{margin:1mm 0}' +
  '.title{font-size:16pt;text-align:center}table{width:100%;border-collapse:collapse}tr{break-inside:avoid}th,td{padding:1mm 2mm;border:.3mm solid #000;text-align:left}.number{text-align:right}';
const summary = useTemplateRef<HTMLElement>('summary');
const sheet = shallowRef<string>();
// The browser writes out what is on the screen, so what people typed stays text.
const print = (): void => void (sheet.value = `<style>${PRINTED}</style><div class="page">${summary.value?.innerHTML}</div>`);
</script>

<template>
  <h1>{{ say(T.result) }}</h1>
  <AskedPart v-slot="{ value: { count, result, title } }" :asked="asked">
    <template v-if="result">
      <p class="actions">
        <RouterLink v-if="result.state !== 'filed'" class="button main" :to="linkTo('', community, poll)">{{ say(T.next) }}</RouterLink>
        <button type="button" class="button" @click="print">{{ say(T.print) }}</button>
        <a class="button" :href="`/api/v1/public/polls/${poll}/record`" download="record.zip">{{ say(T.record) }}</a>
      </p>
      <div ref="summary">
        <p class="title"><strong><span lang="zh-CN">{{ title }}</span> {{ say(T.summary) }}</strong></p>
        <SummaryTable :result="result" />
      </div>
    </template>
    <p v-else-if="count?.stage === 'paper'" class="panel">{{ say(T.papers) }} <RouterLink :to="linkTo('count', community, poll)">{{ say(T.toCount) }}</RouterLink></p>
    <section v-else-if="count" class="card">
      <h2>{{ say(T.trustees) }}</h2>
      <CountTrustees :community="community" :count="count" @changed="asked.again()" />
      <button type="button" class="button" @click="asked.again()">{{ say(T.refresh) }}</button>
    </section>
    <p v-else class="panel">{{ say(T.when) }}</p>
  </AskedPart>
  <SheetView v-if="sheet" :html="sheet" :name="say(T.summary)" @close="sheet = undefined" />
</template>
