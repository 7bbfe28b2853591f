<script setup lang="ts">
/** What an issue has led to, and the buttons that make a meeting, a survey or a vote of it. */
import { useRouter } from 'vue-router';
import type { Schema } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import { LINKS, STAGES } from '../../estate/issues/words.ts';
import { linkTo } from '../link.ts';
import { offerLead, type LeadKind } from './lead.ts';
import MeetingOutcome from './MeetingOutcome.vue';
import { T } from './words.ts';

const { community, issue } = defineProps<{
  community: string;
  issue: Schema<'HandledIssue'>;
  /** Whether the reader may make such things. */
  prepares: boolean;
}>();
defineEmits<{ quote: [string] }>();
const router = useRouter();
const FOLDERS: Readonly<Record<LeadKind, string>> = { meeting: 'meetings', list: 'lists', poll: 'polls' };

const addressOf = ({ kind, id }: Schema<'IssueLink'>): string => (kind === 'poll' ? linkTo('', community, id) : linkTo(`${FOLDERS[kind]}/${id}`, community));
async function lead(kind: LeadKind): Promise<void> {
  offerLead(kind, community, issue.number, issue.summary ?? '');
  await router.push(linkTo(`${FOLDERS[kind]}/new`, community));
}
</script>

<template>
  <template v-for="link in issue.links" :key="link.id">
    <p><RouterLink :to="addressOf(link)">{{ say(LINKS[link.kind]) }}</RouterLink> · {{ say(STAGES[link.stage]) }}</p>
    <MeetingOutcome v-if="link.kind === 'meeting' && link.stage === 'ended'" :id="link.id" :community="community" @quote="$emit('quote', $event)" />
  </template>
  <p v-if="prepares && issue.state === 'open'">
    <span class="soft">{{ say(T.leads) }}</span>
    <template v-for="(_, kind) in FOLDERS" :key="kind">{{ ' ' }}<button type="button" class="small-button" @click="lead(kind)">{{ say(T[kind]) }}</button></template>
  </p>
</template>
