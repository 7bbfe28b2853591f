<script setup lang="ts">
/**
 * Shows the dialog for an action on the current term. The listeners for `close` and `done` are passed on to that
 * dialog.
 */
import { computed } from 'vue';
import type { Form } from '../../base/form.ts';
import { t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import EventDialog from './EventDialog.vue';
import FormDialog from '../parts/FormDialog.vue';
import HandOverDialog from './HandOverDialog.vue';
import InviteDialog from './InviteDialog.vue';
import MemberDialog from './MemberDialog.vue';
import OfficesDialog from './OfficesDialog.vue';
import RecallDialog from './RecallDialog.vue';
import { findMember, type Action, type CreatePoll, type TermView } from './term.ts';
import { EVENTS, TEXTS } from './words.ts';

const { community, term, action, createPoll } = defineProps<TermView & { action: Action; createPoll: CreatePoll }>();
const member = computed(() => ('member' in action ? action.member : undefined));

const ELECTIONS = {
  by_election: { heading: TEXTS.byElection, description: TEXTS.byElectionHint },
  renewal: { heading: TEXTS.beginRenewal, description: TEXTS.renewalHint },
};
const startElection = (purpose: keyof typeof ELECTIONS) => (key: Form['key']) => createPoll({ purpose }, key);
const withdraw = (event: string) => (): Promise<unknown> =>
  api.DELETE('/api/v1/communities/{community}/terms/{term}/events/{event}', {
    params: { path: { community, term: term.id, event } },
  });
</script>

<template>
  <OfficesDialog v-if="action.kind === 'offices'" :community="community" :term="term" />
  <InviteDialog
    v-else-if="action.kind === 'invite' || action.kind === 'caretaker'"
    :community="community"
    :term="term"
    :member="member"
  />
  <MemberDialog
    v-else-if="action.kind === 'edit' || action.kind === 'add'"
    :community="community"
    :term="term"
    :today="outlook.today"
    :member="member"
  />
  <EventDialog
    v-else-if="action.kind === 'leave' || action.kind === 'step_in'"
    :community="community"
    :term="term.id"
    :outlook="outlook"
    :member="action.member"
    :preset-kind="action.kind === 'leave' ? action.cause : 'stepped_in'"
  />
  <RecallDialog v-else-if="action.kind === 'recall'" :term="term" :create-poll="createPoll" />
  <FormDialog
    v-else-if="action.kind === 'by_election' || action.kind === 'renewal'"
    :heading="t(ELECTIONS[action.kind].heading)"
    :button="t(TEXTS.makeDraft)"
    :submit="startElection(action.kind)"
  >
    <p>{{ t(ELECTIONS[action.kind].description) }}</p>
    <p class="hint">{{ t(TEXTS.onlyDraft) }}</p>
  </FormDialog>
  <FormDialog
    v-else-if="action.kind === 'withdraw'"
    :heading="t(TEXTS.withdrawHeading)"
    :hint="t(TEXTS.withdrawEffect)"
    :button="t(TEXTS.withdrawAndPost)"
    :submit="withdraw(action.event.id)"
  >
    <p>{{ findMember(term, action.event.member)?.name }} · {{ t(EVENTS[action.event.kind]) }}</p>
  </FormDialog>
  <HandOverDialog v-else :community="community" :term="term" :outlook="outlook" />
</template>
