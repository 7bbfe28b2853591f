<script setup lang="ts">
/** Shows one notice, either as a draft to finalise or as a final notice to print, post and photograph. */
import { computed, ref } from 'vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import { useQuery } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { isReplaced, loadCurrentDigests } from '../../public/notices/replaced.ts';
import { nameKind } from '../../public/notices/words.ts';
import { api, read, readVersion } from '../client.ts';
import { linkTo } from '../link.ts';
import NoticeText from '../parts/NoticeText.vue';
import { readTimeline } from '../timeline/progress.ts';
import { isInGroup, rolesIn, usePlace } from '../work.ts';
import DetourPanel from './DetourPanel.vue';
import { findMeetingNoticeDeadline } from './due.ts';
import PostingPart from './PostingPart.vue';
import './notices.css';
import { explainReplaced, findCandidateListProblem } from './outdated.ts';
import { mayPost } from './posting.ts';
import RoundForm from './RoundForm.vue';
import { TEXTS } from './words.ts';

const { community, poll, notice } = defineProps<{ community: string; poll: string; notice: string }>();
const path = { community, poll };
const context = usePlace();
const roles = computed(() => rolesIn(context.community.value));
const canEdit = computed(() => isInGroup(context.community.value));

const noticeQuery = useQuery(async () => {
  const [versionedNotice, pollDetails] = await Promise.all([
    readVersion(
      api.GET('/api/v1/communities/{community}/polls/{poll}/notices/{notice}', {
        params: { path: { ...path, notice } },
      }),
    ),
    read(api.GET('/api/v1/communities/{community}/polls/{poll}', { params: { path } })),
  ]);
  if (isReplaced(versionedNotice.value, await loadCurrentDigests(pollDetails)))
    return { versionedNotice, pollDetails, due: undefined, detour: explainReplaced(versionedNotice.value.kind) };

  const isCurrentMeeting = versionedNotice.value.kind === 'meeting' && pollDetails.state === 'announced';
  const isCurrentList = versionedNotice.value.kind === 'candidates' && pollDetails.state === 'candidates_published';
  if (!isCurrentMeeting && !isCurrentList) return { versionedNotice, pollDetails, due: undefined, detour: undefined };

  const timeline = await readTimeline(path);
  return {
    versionedNotice,
    pollDetails,
    due: findMeetingNoticeDeadline(pollDetails, timeline),
    detour: findCandidateListProblem(timeline),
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
  <AskedPart v-slot="{ value: { versionedNotice, pollDetails, due, detour } }" :asked="noticeQuery">
    <h1>{{ t(nameKind(versionedNotice.value.kind, versionedNotice.value.delivery)) }}</h1>
    <template v-if="detour">
      <DetourPanel :community="community" :poll="poll" :detour="detour" />
      <FoldPart v-if="versionedNotice.value.digest" :title="t(TEXTS.record)">
        <PostingPart
          :community="community"
          :poll="pollDetails"
          :notices="[versionedNotice.value]"
          :due="due"
          :can-edit="false"
          :can-post="false"
        />
      </FoldPart>
    </template>
    <PostingPart
      v-else-if="versionedNotice.value.digest"
      :community="community"
      :poll="pollDetails"
      :notices="[versionedNotice.value]"
      :due="due"
      :prints-at-once="isJustFinalised"
      :can-edit="canEdit"
      :can-post="mayPost(roles)"
      @changed="noticeQuery.again()"
    />
    <RoundForm
      v-else-if="canEdit"
      :poll="pollDetails"
      :drafts="[versionedNotice]"
      :can-finalise="roles.includes('chair')"
      :reload="reload"
      @finalised="isJustFinalised = true"
    />
    <NoticeText
      v-else
      :kind="versionedNotice.value.kind"
      :parts="versionedNotice.value.parts"
      :relayed-by="versionedNotice.value.relayed_by"
    />
  </AskedPart>
</template>
