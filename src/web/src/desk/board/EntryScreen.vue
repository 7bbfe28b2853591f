<script setup lang="ts">
/** Shows one board entry, with buttons to print it, correct it or take it down. */
import { Megaphone } from 'lucide';
import { KINDS, TAKEN_DOWN, type BoardEntry } from '../../base/board.ts';
import { money } from '../../base/money.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import TakenDownNote from '../../base/parts/TakenDownNote.vue';
import { useQuery } from '../../base/query.ts';
import { t, type Bilingual } from '../../i18n/index.ts';
import AnnexLinks from '../annexes/AnnexLinks.vue';
import { day } from '../calendar.ts';
import { api } from '../client.ts';
import { linkTo } from '../link.ts';
import type { Post } from '../parts/group-post.ts';
import GroupPostButton from '../parts/GroupPostButton.vue';
import NoticeText from '../parts/NoticeText.vue';
import PrintButton from '../parts/PrintButton.vue';
import TakeDownButton from '../take-downs/TakeDownButton.vue';
import { describeEntryRemains } from '../take-downs/words.ts';
import VerdictCard from '../term/VerdictCard.vue';
import { usePlace } from '../work.ts';
import './board.css';
import { formatNoticeBody, toNoticeParts } from './paper.ts';
import { DRAFTS, TEXTS } from './words.ts';

const { community, id } = defineProps<{ community: string; id: string }>();
const { community: communityWork, isInGroup: canEdit } = usePlace();

/** These entries cannot be changed, because the server generated them and they contain no names. */
const isPermanent = ({ origin }: BoardEntry): boolean => origin === 'result' || origin === 'setting';
function describeState({ number, content, corrected_by: correction }: BoardEntry): Bilingual {
  if (correction) return TEXTS.entryIsCorrected(number);
  return content ? TEXTS.entryIsPublic(number) : TEXTS.entryIsDown(number);
}

function writePost(entry: BoardEntry): Post | undefined {
  if (!entry.content || entry.corrected_by) return undefined;
  return {
    title: (entry.corrects ? DRAFTS.correctionPrefix : '') + entry.content.title,
    lines: [`${KINDS[entry.kind].zh} · ${day(entry.posted_at).zh}`],
    path: `/e/${community}#/board/${id}`,
  };
}

const readEntry = (entry: string) =>
  api.GET('/api/v1/communities/{community}/board/{entry}', { params: { path: { community, entry } } });
const entryQuery = useQuery(async () => {
  const entry = await readEntry(id);
  return { ...entry, correctedNumber: entry.corrects ? (await readEntry(entry.corrects)).number : undefined };
});
</script>

<template>
  <p class="back"><RouterLink :to="linkTo('board', community)">← {{ t(TEXTS.board) }}</RouterLink></p>
  <AskedPart v-slot="{ value: entry }" :asked="entryQuery">
    <h1 :lang="(entry.content ?? entry.remainder)?.title ? 'zh-CN' : undefined">
      {{ (entry.content ?? entry.remainder)?.title || t(TAKEN_DOWN) }}
    </h1>
    <VerdictCard
      :icon="Megaphone"
      :heading="t(describeState(entry))"
      :note="`${t(KINDS[entry.kind])} · ${t(day(entry.posted_at))}`"
      :is-warning="!entry.content || !!entry.corrected_by"
    >
      <div>
        <PrintButton
          v-if="entry.content"
          :path="`/api/v1/communities/${community}/board/${id}/print`"
          :name="t(TEXTS.printNotice)"
          :main="!entry.corrected_by"
        />
        <a
          v-if="!communityWork?.rehearsal_of"
          class="button"
          :href="`/e/${community}#/board/${id}`"
          target="_blank"
          rel="noopener"
        >
          {{ t(TEXTS.onPage) }}
        </a>
        <GroupPostButton :post="writePost(entry)" />
        <RouterLink
          v-if="canEdit && !entry.corrected_by && !isPermanent(entry) && entry.origin !== 'term'"
          class="button"
          :to="linkTo(`board/${id}/correct`, community)"
        >
          {{ t(TEXTS.postCorrection) }}
        </RouterLink>
      </div>
    </VerdictCard>
    <p v-if="entry.corrected_by" class="panel warn">
      <RouterLink :to="linkTo(`board/${entry.corrected_by}`, community)">{{ t(TEXTS.toCorrection) }}</RouterLink>
    </p>
    <p v-else-if="entry.content?.previous_closing !== undefined" class="panel warn">
      {{ t(TEXTS.openingMismatch(money(entry.content.previous_closing))) }}
    </p>
    <TakenDownNote :mark="entry.taken_down" />
    <div v-if="!isPermanent(entry)" class="entry-take-down">
      <TakeDownButton
        :id="id"
        subject="entry"
        :name="entry.content?.title"
        :remains="describeEntryRemains(entry)"
        :has-files="(entry.content?.annexes.length ?? 0) > 0"
        :needs-supervisor="entry.origin === 'term'"
        :mark="entry.taken_down"
        @done="entryQuery.again()"
      />
    </div>
    <p v-if="entry.origin === 'result'" class="panel">{{ t(TEXTS.resultStays) }}</p>
    <p v-else-if="entry.origin === 'term' && entry.content && canEdit" class="hint">{{ t(TEXTS.termStays) }}</p>
    <template v-if="entry.content">
      <AnnexLinks :community="community" :annexes="entry.content.annexes" />
      <NoticeText kind="correction" :parts="toNoticeParts(entry.content, entry.correctedNumber)" />
    </template>
    <section v-else-if="entry.remainder?.text || entry.remainder?.period || entry.remainder?.settlement" class="card">
      <h2>{{ t(TEXTS.remainder) }}</h2>
      <p class="text" lang="zh-CN">{{ formatNoticeBody(entry.remainder) }}</p>
    </section>
  </AskedPart>
</template>
