<script setup lang="ts">
/** Notices that are due together. They keep their own texts and digests, but are finalised and posted in one go. */
import { computed, ref } from 'vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { api, readVersion } from '../client.ts';
import { linkTo } from '../link.ts';
import { readProgress } from '../timeline/progress.ts';
import { isInGroup, rolesIn, usePlace } from '../work.ts';
import { findMeetingNoticeDeadline } from './due.ts';
import PostingPart from './PostingPart.vue';
import './notices.css';
import { mayPost } from './posting.ts';
import RoundForm from './RoundForm.vue';
import { roundHeading, TEXTS } from './words.ts';

const { community, poll, notices } = defineProps<{
  community: string;
  poll: string;
  /** The notice IDs, separated by commas. */
  notices: string;
}>();
const ids = notices.split(',');
const context = usePlace();
const roles = computed(() => rolesIn(context.community.value));
const canEdit = computed(() => isInGroup(context.community.value));

const screenQuery = useQuery(async () => {
  const requests = ids.map((notice) =>
    readVersion(
      api.GET('/api/v1/communities/{community}/polls/{poll}/notices/{notice}', {
        params: { path: { community, poll, notice } },
      }),
    ),
  );
  const [progress, all] = await Promise.all([readProgress(community, poll), Promise.all(requests)]);

  return {
    pollDetails: progress.poll,
    due: findMeetingNoticeDeadline(progress.poll, progress.timeline),
    drafts: all.filter(({ value }) => !value.digest),
    finals: all.map(({ value }) => value).filter(({ digest }) => digest),
  };
});

const isJustFinalised = ref(false);

async function reload(): Promise<void> {
  await screenQuery.again();
  window.scrollTo(0, 0);
}
</script>

<template>
  <p class="back"><RouterLink :to="linkTo('notices', community, poll)">← {{ t(TEXTS.back) }}</RouterLink></p>
  <AskedPart v-slot="{ value: { pollDetails, due, drafts, finals } }" :asked="screenQuery">
    <h1>{{ t(roundHeading(ids.length)) }}</h1>
    <template v-if="drafts.length > 0">
      <RoundForm
        v-if="canEdit"
        :poll="pollDetails"
        :drafts="drafts"
        :can-finalise="roles.includes('chair')"
        :reload="reload"
        @finalised="isJustFinalised = true"
      />
      <p v-else>{{ t(TEXTS.onlyStaff) }}</p>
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
      @changed="screenQuery.again()"
    />
  </AskedPart>
</template>
