<script setup lang="ts">
/**
 * Shows drafts to finalise, and final notices to print, post and photograph. Notices that are due together keep their
 * own texts and digests, but are handled in one go.
 */
import { ref } from 'vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import { useQuery } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { isReplaced, loadCurrentDigests } from '../../public/notices/replaced.ts';
import { nameKind } from '../../public/notices/words.ts';
import { linkTo } from '../link.ts';
import NoticeText from '../parts/NoticeText.vue';
import { readProgress } from '../timeline/progress.ts';
import { usePlace } from '../work.ts';
import DetourPanel from './DetourPanel.vue';
import { findMeetingNoticeDeadline } from './due.ts';
import PostingPart from './PostingPart.vue';
import './notices.css';
import { explainReplaced, findCandidateListProblem } from './outdated.ts';
import { mayPost } from './posting.ts';
import { readNotice } from './requests.ts';
import RoundForm from './RoundForm.vue';
import { roundHeading, TEXTS } from './words.ts';

const { community, poll, notice } = defineProps<{
  community: string;
  poll: string;
  /** One ID, or several separated by commas. */
  notice: string;
}>();
const path = { community, poll };
const { roles, isInGroup: canEdit } = usePlace();

const noticeQuery = useQuery(async () => {
  const [{ poll: pollDetails, timeline }, all] = await Promise.all([
    readProgress(community, poll),
    Promise.all(notice.split(',').map((id) => readNotice(path, id))),
  ]);

  const single = all.length === 1 ? all[0]?.value : undefined;
  const isCurrentList = single?.kind === 'candidates' && pollDetails.state === 'candidates_published';
  let detour = isCurrentList ? findCandidateListProblem(timeline) : undefined;
  if (single && isReplaced(single, await loadCurrentDigests(pollDetails))) detour = explainReplaced(single.kind);

  return {
    pollDetails,
    heading: single ? nameKind(single.kind, single.delivery) : roundHeading(all.length),
    detour,
    due: findMeetingNoticeDeadline(pollDetails, timeline),
    drafts: all.filter(({ value }) => !value.digest),
    finals: all.map(({ value }) => value).filter(({ digest }) => digest),
  };
});

const isJustFinalised = ref(false);

async function reload(): Promise<void> {
  await noticeQuery.again();
  window.scrollTo(0, 0);
}
</script>

<template>
  <p class="back"><RouterLink :to="linkTo('notices', community, poll)">← {{ t(TEXTS.back) }}</RouterLink></p>
  <AskedPart v-slot="{ value: { pollDetails, heading, detour, due, drafts, finals } }" :asked="noticeQuery">
    <h1>{{ t(heading) }}</h1>
    <template v-if="detour">
      <DetourPanel :community="community" :poll="poll" :detour="detour" />
      <FoldPart v-if="finals.length > 0" :title="t(TEXTS.record)">
        <PostingPart :community="community" :poll="pollDetails" :notices="finals" :can-edit="false" :can-post="false" />
      </FoldPart>
    </template>
    <template v-else>
      <RoundForm
        v-if="canEdit && drafts.length > 0"
        :poll="pollDetails"
        :drafts="drafts"
        :can-finalise="roles.includes('chair')"
        :reload="reload"
        @finalised="isJustFinalised = true"
      />
      <template v-else>
        <NoticeText
          v-for="{ value } in drafts"
          :key="value.id"
          :kind="value.kind"
          :parts="value.parts"
          :relayed-by="value.relayed_by"
        />
      </template>
      <PostingPart
        v-if="finals.length > 0"
        :key="finals.length"
        :community="community"
        :poll="pollDetails"
        :notices="finals"
        :due="due"
        :prints-at-once="isJustFinalised"
        :can-edit="canEdit"
        :can-post="mayPost(roles)"
        @changed="noticeQuery.again()"
      />
    </template>
  </AskedPart>
</template>
