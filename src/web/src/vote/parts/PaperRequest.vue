<script setup lang="ts">
/**
 * One tap asks the staff for a paper ballot, and shows who will bring it. Without a session the public page asks for
 * the flat.
 */
import { shallowRef } from 'vue';
import { room } from '../../base/figures.ts';
import type { OwnRequest } from '../../base/requests/request.ts';
import RequestCard from '../../base/requests/RequestCard.vue';
import { saveTicket, loadSavedRequests } from '../../base/requests/tickets.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { pollOf } from '../slip.ts';
import { requestPaper, state } from '../voting.ts';
import { guarding } from './guarding.ts';
import ProblemPart from './ProblemPart.vue';

const ASK = bilingual('请给我家送纸质选票', 'Bring me a paper ballot');

const poll = pollOf(location.pathname);
const flat = state.session ? room(state.session.voter).zh : '';
const request = shallowRef<OwnRequest>();
const { problem, busy, guarded } = guarding();

if (poll) {
  // If loading fails, the button is shown. A repeated request is harmless.
  void loadSavedRequests(poll, ['paper']).then(
    (saved) => (request.value ??= saved.find((other) => other.flat === flat)?.request),
    () => undefined,
  );
}

const send = (): Promise<void> =>
  guarded(async () => {
    const created = await requestPaper();
    saveTicket(created.request.poll, { ticket: created.ticket, way: 'paper', flat });
    request.value = created.request;
  });
</script>

<template>
  <ProblemPart v-if="problem" :problem="problem" />
  <RequestCard v-if="request" :request="request" :flat="flat" />
  <template v-if="!request?.due">
    <button v-if="state.session" type="button" class="button" :disabled="busy" @click="send">{{ t(ASK) }}</button>
    <a v-else-if="poll" class="button" :href="`/p/${poll}#/request`">{{ t(ASK) }}</a>
  </template>
</template>
