<script setup lang="ts">
/** Reports votes that were lost when a backup was restored, and explains what staff can do. */
import { said, type Said } from '../../audit/said.ts';
import { fetchJson } from '../../base/api.ts';
import { ask } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import LossNote from '../../base/parts/LossNote.vue';

const { poll } = defineProps<{ poll: string }>();
const publicPoll = ask(() => fetchJson(`polls/${poll}`, { fresh: true }));

const TITLE = said('有选票丢失', 'Votes were lost');
const WHILE_OPEN = said(
  '请张贴公告，并上门通知到户；那段时间收到的信封要重新登记。时间不够可以延期。',
  'Post a notice and have canvassers tell each household. Record the envelopes from that period again, and extend voting if time is short.',
);
const AFTERWARDS = said(
  '可以照常计票：档案会写明丢了多少。也可以在计票前取消，再重新发起，名册、候选人和事项都会带过去。丢的票足以改变结果时，应当重新表决。',
  'You can count as usual, and the record will state how many votes were lost. Or you can cancel before the count and start again with the same roll, candidates and agenda. If the lost votes could change the result, hold a new poll.',
);
const describeReceipts = (count: number): Said =>
  said(`业主已交回 ${count} 份回执。`, `Receipts submitted by owners: ${count}.`);
</script>

<template>
  <section v-if="publicPoll.value?.losses?.length || publicPoll.value?.lost_receipts" class="card">
    <h2>{{ say(TITLE) }}</h2>
    <LossNote :poll="publicPoll.value" />
    <p
      >{{ say(describeReceipts(publicPoll.value.lost_receipts ?? 0)) }}
      {{ say(publicPoll.value.state === 'open' ? WHILE_OPEN : AFTERWARDS) }}</p
    >
  </section>
</template>
