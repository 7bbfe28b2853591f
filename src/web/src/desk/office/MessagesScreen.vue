<script setup lang="ts">
/** Messages (短信): shows the delivery status of SMS messages without revealing their recipients. */
import { Send } from 'lucide';
import { hasSms, sendsNotices } from '../../base/service.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import OutageNote from '../../base/parts/OutageNote.vue';
import { t } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { moment } from '../calendar.ts';
import { api } from '../client.ts';
import type { ListQuery } from '../pages.ts';
import CodesOnlyNote from '../parts/CodesOnlyNote.vue';
import ListFrame from '../parts/ListFrame.vue';
import ListTable from '../parts/ListTable.vue';
import PageActions from '../parts/PageActions.vue';
import { tell } from '../told.ts';
import { usePlace } from '../work.ts';
import { FAILURES, MESSAGES, SENT, TEXTS } from './words.ts';

const { community } = defineProps<{ community: string }>();
const path = { community };
const maySendTest = usePlace().hasRole('chair', 'operator');
const loadPage = (query: ListQuery) =>
  api.GET('/api/v1/communities/{community}/messages', { params: { path, query: { limit: 100, ...query } } });

const [sendTestMessage, { sending, problem, key }] = useAction(async () => {
  await api.POST('/api/v1/communities/{community}/messages/trial', { params: { path, header: key('trial') } });
  tell(TEXTS.testSent);
});
</script>

<template>
  <h1 class="unseen">{{ t(TEXTS.messages) }}</h1>
  <PageActions>
    <button
      v-if="maySendTest && sendsNotices()"
      type="button"
      class="button"
      :disabled="sending"
      @click="sendTestMessage"
    >
      <AppIcon :icon="Send" />{{ t(TEXTS.sendTest) }}
    </button>
  </PageActions>
  <OutageNote :when="['voting_codes_out', 'nomination_codes_out', 'estate_codes_out']">
    {{ t(TEXTS.smsOutage) }}
  </OutageNote>
  <OutageNote :when="['signature_unfiled']">{{ t(TEXTS.signatureUnfiled) }}</OutageNote>
  <p v-if="!hasSms()" class="panel">{{ t(TEXTS.noSms) }}</p>
  <CodesOnlyNote :instead="TEXTS.lostMessages" />
  <p class="soft">{{ t(TEXTS.noNumbers) }}</p>
  <p v-if="problem?.code === 'no_phone'" class="panel warn" role="alert">{{ problem.message }}</p>
  <FormProblem v-else :problem="problem" />
  <ListFrame
    v-slot="{ rows }"
    :page="loadPage"
    :search="t(TEXTS.find)"
    :states="{
      failed: SENT.failed,
      all: TEXTS.everything,
      waiting: SENT.waiting,
      accepted: SENT.accepted,
      delivered: SENT.delivered,
    }"
    :orders="{ newest: TEXTS.newest, oldest: TEXTS.oldest }"
    :sheet="{ path: `/api/v1/communities/${community}/messages`, name: t(TEXTS.messages) }"
    :empty="TEXTS.noMessage"
  >
    <ListTable :headings="[TEXTS.time, TEXTS.about, TEXTS.state]">
      <tr v-for="message in rows" :key="message.id">
        <td>{{ t(moment(message.created_at)) }}</td>
        <td>{{ t(MESSAGES[message.template]) }}</td>
        <td>
          <span class="tag" :class="{ bad: message.state === 'failed', good: message.state === 'delivered' }">
            {{ t(SENT[message.state]) }}
          </span>
          <small v-if="message.because" class="apart">{{ t(FAILURES[message.because]) }}</small>
        </td>
      </tr>
    </ListTable>
  </ListFrame>
</template>
