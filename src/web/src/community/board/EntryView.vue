<script setup lang="ts">
/**
 * Shows a board entry with its files. Warns if its content does not match the digest, which is also printed on the
 * paper notice.
 */
import { bytes, fetchJson } from '../../base/api.ts';
import { KINDS, TAKEN_DOWN } from '../../base/board.ts';
import { day } from '../../base/figures.ts';
import AnnexList from '../../base/parts/AnnexList.vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import TakenDownNote from '../../base/parts/TakenDownNote.vue';
import { toQueryString, useQuery } from '../../base/query.ts';
import { ENTERERS } from '../../base/relay.ts';
import { hex } from '../../crypto/bytes.ts';
import { digest as sha256 } from '../../crypto/hash.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import SharesPart from '../../public/items/SharesPart.vue';
import CodeFold from '../../public/parts/CodeFold.vue';
import { linkTo } from '../../public/place.ts';
import { apiUrl, communityId, path } from '../community.ts';
import EntryFigures from './EntryFigures.vue';
import NoticeCheck from './NoticeCheck.vue';

const { id, noteParameter } = defineProps<{ id: string; noteParameter?: string | undefined }>();
const entryRoute = `board/${encodeURIComponent(id)}` as const;
const verifyLink = `/verify${toQueryString({ estate: communityId, entry: id })}${noteParameter ? `#${noteParameter}` : ''}`;
const entryQuery = useQuery(async () => {
  const entry = await fetchJson(path(entryRoute));
  const shown = entry.content ?? entry.remainder;
  return {
    entry,
    shown,
    matchesDigest: !entry.content || hex(sha256(await bytes(path(`${entryRoute}/frozen`)))) === entry.digest,
  };
});

const TEXTS = {
  number: (number: number): Bilingual => bilingual(`第 ${String(number)} 号`, `No. ${String(number)}`),
  digestMismatch: bilingual(
    '这份公告的内容和它的校验码对不上，请告诉居委会。',
    'This text does not match its digest. Tell the residents’ committee.',
  ),
  correctedNote: bilingual('这份公告已有更正，以更正后的为准。', 'This entry was replaced by a correction.'),
  toCorrection: bilingual('看更正后的公告', 'Read the correction'),
  viewCorrectedEntry: bilingual('这是一份更正，看原来的公告', 'This is a correction: read the earlier entry'),
  counted: bilingual(
    '这是系统按业主的答复算出来的，工作人员不能改，也不能撤下。',
    'The service counted this from the owners’ answers. Staff can neither change it nor take it down.',
  ),
  typedResult: bilingual(
    '这份公告由工作人员填写，不是本系统计票的结果。',
    'Staff entered this result manually. It was not counted by this service.',
  ),
  relayed: ({ zh, en }: Bilingual): Bilingual =>
    bilingual(
      `这份公告是${zh}替落款单位录入的（代录），内容以落款单位的原件为准。`,
      `This was entered by ${en}. The issuing body’s original prevails.`,
    ),
  firstFigures: bilingual('更正以前，最初公布的数字', 'The figures as they were first posted'),
  toPoll: bilingual('看这次表决的结果', 'See the result of the poll'),
  seeMore: bilingual('看详情', 'See more'),
  digest: bilingual('公告校验码', 'The notice’s digest'),
  verify: bilingual('自己核验，出核验报告', 'Verify it and print a report'),
  saveEvidence: bilingual('下载证据文件', 'Download the evidence file'),
  gone: bilingual('公告栏上没有这份公告', 'Notice not found'),
  printEntry: bilingual('打印版', 'Print version (in Chinese)'),
};
</script>

<template>
  <template v-if="noteParameter && entryQuery.problem?.status === 404">
    <h1 tabindex="-1">{{ t(TEXTS.gone) }}</h1>
    <NoticeCheck :parameter="noteParameter" />
  </template>
  <AskedPart v-else v-slot="{ value: { entry, shown, matchesDigest } }" :asked="entryQuery">
    <p class="where">
      {{ t(KINDS[entry.kind]) }} · {{ t(TEXTS.number(entry.number)) }} ·
      <span class="keep">{{ t(day(entry.posted_at)) }}</span>
    </p>
    <h1 v-if="shown?.title" tabindex="-1" lang="zh-CN">{{ shown.title }}</h1>
    <h1 v-else tabindex="-1">{{ t(TAKEN_DOWN) }}</h1>
    <p v-if="!matchesDigest" class="panel bad"><b>{{ t(TEXTS.digestMismatch) }}</b></p>
    <NoticeCheck v-else-if="noteParameter" :parameter="noteParameter" :entry="entry" />
    <p v-if="entry.corrected_by" class="panel warn">
      {{ t(TEXTS.correctedNote) }}
      <a :href="linkTo('board', entry.corrected_by)">{{ t(TEXTS.toCorrection) }}</a>
    </p>
    <TakenDownNote :mark="entry.taken_down" />
    <p v-if="entry.relayed_by" class="panel">{{ t(TEXTS.relayed(ENTERERS[entry.relayed_by])) }}</p>
    <p v-if="entry.origin === 'result'" class="small soft">{{ t(TEXTS.counted) }}</p>
    <p v-else-if="entry.typed_result" class="panel">{{ t(TEXTS.typedResult) }}</p>
    <template v-if="shown">
      <article v-if="entry.content || shown.text || shown.period || shown.settlement" class="card">
        <EntryFigures :figures="shown" />
        <p v-if="shown.text" class="text" lang="zh-CN">{{ shown.text }}</p>
        <p v-if="entry.content" class="small soft" lang="zh-CN">
          {{ entry.content.signature }}<br />{{ entry.content.date }}
        </p>
      </article>
      <AnnexList v-if="entry.content" :base="apiUrl(`${entryRoute}/annexes`)" :annexes="entry.content.annexes" />
      <template v-if="shown.settlement">
        <SharesPart :community="communityId" :source="path(`${entryRoute}/shares`)" final />
        <a class="button" :href="`/p/${shown.settlement.poll}#/result`">{{ t(TEXTS.toPoll) }}</a>
      </template>
      <a v-if="shown.link" class="button" :href="`#/${shown.link}`">{{ t(TEXTS.seeMore) }}</a>
    </template>
    <section v-if="entry.first_figures" class="card">
      <h2>{{ t(TEXTS.firstFigures) }}</h2>
      <EntryFigures :figures="entry.first_figures" />
    </section>
    <p v-if="entry.corrects"><a :href="linkTo('board', entry.corrects)">{{ t(TEXTS.viewCorrectedEntry) }}</a></p>
    <CodeFold :name="TEXTS.digest" :code="entry.digest" />
    <a v-if="entry.content" class="button" :href="apiUrl(`${entryRoute}/print`)" target="_blank" rel="noopener">
      {{ t(TEXTS.printEntry) }}
    </a>
    <a class="button" :href="verifyLink">{{ t(TEXTS.verify) }}</a>
    <a class="button" :href="apiUrl(`${entryRoute}/evidence`)" download>{{ t(TEXTS.saveEvidence) }}</a>
  </AskedPart>
</template>
