<script setup lang="ts">
/** Shows an issue's follow-ups (meetings, surveys and polls), and the buttons that start one. */
import { computed } from 'vue';
import { useRouter } from 'vue-router';
import type { Schema } from '../../base/query.ts';
import { LINK_LABELS, STAGES } from '../../community/issues/words.ts';
import { t } from '../../i18n/index.ts';
import { linkTo } from '../link.ts';
import { usePlace } from '../work.ts';
import { startIssueFollowUp, type FollowUpKind } from './follow-up.ts';
import MeetingOutcome from './MeetingOutcome.vue';
import { TEXTS } from './words.ts';

const { community, issue } = defineProps<{
  community: string;
  issue: Schema<'HandledIssue'>;
  /** Whether the user may create a meeting, a survey or a poll. */
  canCreate: boolean;
}>();
defineEmits<{ quote: [string] }>();
const router = useRouter();
const ROUTES: Readonly<Record<FollowUpKind, string>> = { meeting: 'meetings', list: 'lists', poll: 'polls' };
const { taskList } = usePlace();
/** Only a committee in office can meet. */
const kinds = computed((): FollowUpKind[] =>
  taskList.value?.committee?.in_office ? ['meeting', 'list', 'poll'] : ['list', 'poll'],
);

const linkUrl = ({ kind, id }: Schema<'IssueLink'>): string =>
  kind === 'poll' ? linkTo('', community, id) : linkTo(`${ROUTES[kind]}/${id}`, community);
async function startFollowUp(kind: FollowUpKind): Promise<void> {
  startIssueFollowUp(kind, community, issue.number, issue.summary ?? '');
  await router.push(linkTo(`${ROUTES[kind]}/new`, community));
}
</script>

<template>
  <template v-for="link in issue.links" :key="link.id">
    <p><RouterLink :to="linkUrl(link)">{{ t(LINK_LABELS[link.kind]) }}</RouterLink> · {{ t(STAGES[link.stage]) }}</p>
    <MeetingOutcome
      v-if="link.kind === 'meeting' && link.stage === 'ended'"
      :id="link.id"
      :community="community"
      @quote="$emit('quote', $event)"
    />
  </template>
  <p v-if="canCreate && issue.state === 'open'">
    <span class="soft">{{ t(TEXTS.followUps) }}</span>
    <template v-for="kind in kinds" :key="kind">
      {{ ' ' }}<button type="button" class="small-button" @click="startFollowUp(kind)">{{ t(TEXTS[kind]) }}</button>
    </template>
  </p>
</template>
