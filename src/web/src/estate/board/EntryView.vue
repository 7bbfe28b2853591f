<script setup lang="ts">
/** Shows a board entry with its files. Warns if its content does not match the digest, which is also printed on the paper notice. */
import { said, type Said } from '../../audit/said.ts';
import { bytes, fetchJson } from '../../base/api.ts';
import { ask } from '../../base/asked.ts';
import { describePeriod, KINDS, TAKEN_DOWN } from '../../base/board.ts';
import { day } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import { money } from '../../base/money.ts';
import AnnexList from '../../base/parts/AnnexList.vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import { hex } from '../../crypto/bytes.ts';
import { digest as sha256 } from '../../crypto/hash.ts';
import SharesPart from '../../public/items/SharesPart.vue';
import CodeFold from '../../public/parts/CodeFold.vue';
import { linkTo } from '../../public/place.ts';
import { apiUrl, path } from '../estate.ts';
import AccountsTable from './AccountsTable.vue';

const { id } = defineProps<{ id: string }>();
const entryRoute = `board/${encodeURIComponent(id)}` as const;
const entryQuery = ask(async () => {
  const entry = await fetchJson(path(entryRoute));
  return { entry, matchesDigest: !entry.content || hex(sha256(await bytes(path(`${entryRoute}/frozen`)))) === entry.digest };
});

const T = {
  number: (number: number): Said => said(`第 ${String(number)} 号`, `No. ${String(number)}`),
  digestMismatch: said('这份公告的内容和它的校验码对不上，请告诉居委会。', 'This text does not match its digest. Tell the residents’ committee.'),
  correctedNote: said('这份公告已有更正，以更正后的为准。', 'This entry was corrected; the correction holds.'),
  toCorrection: said('看更正后的公告', 'Read the correction'),
  viewCorrectedEntry: said('这是一份更正，看原来的公告', 'This is a correction: read the earlier entry'),
  takenDown: ({ zh, en }: Said): Said =>
    said(`工作人员于${zh}撤下了这份公告，理由是含有个人信息。`, `The staff took this entry down on ${en}, for holding personal data.`),
  filesTakenDown: ({ zh, en }: Said): Said =>
    said(`工作人员于${zh}撤下了附件，理由是含有个人信息。`, `The staff took its files down on ${en}, for holding personal data.`),
  openingMismatch: ({ zh, en }: Said): Said =>
    said(`上一期现在的期末余额是 ${zh}，和这里的期初余额不一致。`, `The period before now closes with ${en}, which differs from this opening balance.`),
  period: said('期间：', 'Period: '),
  displayPeriod: said('公示期：', 'On display: '),
  approvedSum: said('表决通过', 'Voted'),
  finalSum: said('结算金额', 'Final sum'),
  toPoll: said('看这次表决的结果', 'See the result of the vote'),
  seeMore: said('看详情', 'See more'),
  digest: said('公告校验码', 'The notice’s digest'),
  printEntry: said('打印版', 'For printing'),
};
</script>

<template>
  <AskedPart v-slot="{ value: { entry, matchesDigest } }" :asked="entryQuery">
    <p class="where">{{ say(KINDS[entry.kind]) }} · {{ say(T.number(entry.number)) }} · <span class="keep">{{ say(day(entry.posted_at)) }}</span></p>
    <h1 tabindex="-1" :lang="entry.content && 'zh-CN'">{{ entry.content?.title ?? say(TAKEN_DOWN) }}</h1>
    <p v-if="!matchesDigest" class="panel bad"><b>{{ say(T.digestMismatch) }}</b></p>
    <p v-if="entry.corrected_by" class="panel warn">{{ say(T.correctedNote) }} <a :href="linkTo('board', entry.corrected_by)">{{ say(T.toCorrection) }}</a></p>
    <p v-if="entry.taken_down_at" class="panel warn">{{ say((entry.content ? T.filesTakenDown : T.takenDown)(day(entry.taken_down_at))) }}</p>
    <template v-if="entry.content">
      <article class="card">
        <AccountsTable v-if="entry.content.accounts && entry.content.period" :period="entry.content.period" :accounts="entry.content.accounts" />
        <p v-else-if="entry.content.period" class="small soft"
          >{{ say(entry.content.link === 'committee' ? T.displayPeriod : T.period) }}{{ say(describePeriod(entry.content.period)) }}</p
        >
        <p v-if="entry.content.previous_closing !== undefined" class="panel warn">{{ say(T.openingMismatch(money(entry.content.previous_closing))) }}</p>
        <template v-if="entry.content.settlement">
          <p lang="zh-CN"><b>{{ entry.content.settlement.name }}</b></p>
          <dl class="ledger">
            <dt>{{ say(T.approvedSum) }}</dt>
            <dd>{{ say(money(entry.content.settlement.voted_sum)) }}</dd>
            <dt class="sum">{{ say(T.finalSum) }}</dt>
            <dd class="sum">{{ say(money(entry.content.settlement.final_sum)) }}</dd>
          </dl>
        </template>
        <p v-if="entry.content.text" class="text" lang="zh-CN">{{ entry.content.text }}</p>
        <p class="small soft" lang="zh-CN">{{ entry.content.signature }}<br />{{ entry.content.date }}</p>
      </article>
      <AnnexList :base="apiUrl(`${entryRoute}/annexes`)" :annexes="entry.content.annexes" />
      <template v-if="entry.content.settlement">
        <SharesPart :source="path(`${entryRoute}/shares`)" final />
        <a class="button" :href="`/p/${entry.content.settlement.poll}#/result`">{{ say(T.toPoll) }}</a>
      </template>
      <a v-if="entry.content.link" class="button" :href="`#/${entry.content.link}`">{{ say(T.seeMore) }}</a>
    </template>
    <p v-if="entry.corrects"><a :href="linkTo('board', entry.corrects)">{{ say(T.viewCorrectedEntry) }}</a></p>
    <CodeFold :name="T.digest" :code="entry.digest" />
    <a v-if="entry.content" class="button" :href="apiUrl(`${entryRoute}/print`)" target="_blank" rel="noopener">{{ say(T.printEntry) }}</a>
  </AskedPart>
</template>
