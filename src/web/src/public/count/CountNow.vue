<script setup lang="ts">
/** How far the count is, and whose part is missing. */
import { watch } from 'vue';
import { said, type Said } from '../../audit/said.ts';
import { json } from '../../base/api.ts';
import { say } from '../../base/lang.ts';
import { ask, type Schema } from '../../base/asked.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { path, type Poll } from '../poll.ts';

const { poll } = defineProps<{ poll: Poll }>();
const asked = ask(() => json<Schema<'CountShown'>>(path('count')));

// The poll is read again each minute; so is this.
watch(() => poll, () => void asked.again());

const STAGES: Readonly<Record<Schema<'CountShown'>['stage'], Said>> = {
  voting: said('投票还没有截止。', 'Voting has not ended.'),
  paper: said('现在轮到计票人：开箱，清点纸质选票。', 'The tellers now open the boxes and count the paper ballots.'),
  adding: said('正在把加密的选票合计，不拆开任何一张。', 'The encrypted ballots are being added up without being opened.'),
  signing: said('现在轮到钥匙保管人：核对全部记录，并签字。', 'The trustees check the whole record, and sign.'),
  decrypting: said('签字够了，等钥匙保管人一起开票。', 'Enough trustees have signed. They now decrypt the totals.'),
  opening: said('正在算出结果。', 'The result is being computed.'),
  counted: said('票已经数完。', 'The ballots are counted.'),
  cancelled: said('这次表决已经取消。', 'The poll was cancelled.'),
};
const W = {
  who: said('保管开票钥匙的人', 'Key trustees'),
  needed: said('开票至少要几位一起：', 'Trustees needed to decrypt: '),
  signed: said('已核对签字', 'checked and signed'),
  shared: said('已开票', 'decryption done'),
  waits: said('还没有签字', 'not yet'),
};
</script>

<template>
  <AskedPart v-slot="{ value }" :asked="asked">
    <p><b>{{ say(STAGES[poll.paper_only && value.stage === 'adding' ? 'opening' : value.stage]) }}</b></p>
    <template v-if="!poll.paper_only || value.stage === 'signing' || value.stage === 'decrypting'">
      <h3>{{ say(W.who) }}</h3>
      <p v-for="own in value.trustees" :key="own.place" class="row">
        <span class="grow" lang="zh-CN">{{ own.name }}</span>
        <span class="tag" :class="{ good: own.signed_at }">{{ say(own.shared_at ? W.shared : own.signed_at ? W.signed : W.waits) }}</span>
      </p>
      <p v-if="value.threshold" class="small soft">{{ say(W.needed) }}{{ value.threshold }}</p>
    </template>
  </AskedPart>
</template>
