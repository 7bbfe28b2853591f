<script setup lang="ts">
/** Messages (短信): shows the delivery status of SMS messages without revealing their recipients. */
import { Send } from 'lucide';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import { hasSms, sendsNotices, service } from '../../base/service.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import OutageNote from '../../base/parts/OutageNote.vue';
import { moment } from '../calendar.ts';
import { api, read } from '../client.ts';
import type { ListQuery } from '../pages.ts';
import CodesOnlyNote from '../parts/CodesOnlyNote.vue';
import ListFrame from '../parts/ListFrame.vue';
import PageActions from '../parts/PageActions.vue';
import { tell } from '../told.ts';
import { rolesIn, usePlace } from '../work.ts';
import { FAILURES, MESSAGES, SENT, T } from './words.ts';

const { community } = defineProps<{ community: string }>();
const path = { community };
const roles = rolesIn(usePlace().community.value);
const maySendTest = roles.includes('chair') || roles.includes('operator');
const loadPage = (query: ListQuery) =>
  read(api.GET('/api/v1/communities/{community}/messages', { params: { path, query: { limit: 100, ...query } } }));

const { sending, problem, key, send } = useForm();
const sendTestMessage = (): Promise<void> =>
  send(async () => {
    await read(api.POST('/api/v1/communities/{community}/messages/trial', { params: { path, header: key('trial') } }));
    tell(T.testSent);
  });
</script>

<template>
  <h1 class="unseen">{{ say(T.messages) }}</h1>
  <PageActions
    ><button
      v-if="maySendTest && sendsNotices()"
      type="button"
      class="button"
      :disabled="sending"
      @click="sendTestMessage"
      ><AppIcon :icon="Send" />{{ say(T.sendTest) }}</button
    ></PageActions
  >
  <OutageNote :when="['voting_codes_out', 'nomination_codes_out', 'estate_codes_out']">{{
    say(T.smsOutage)
  }}</OutageNote>
  <OutageNote :when="['signature_unfiled']">{{ say(T.signatureUnfiled) }}</OutageNote>
  <p v-if="!hasSms()" class="panel">{{ say(T.noSms) }}</p>
  <CodesOnlyNote :instead="T.lostMessages" />
  <p v-if="service.sms?.phone_change_notices === 0 && sendsNotices()" class="panel">{{ say(T.noPhoneNotices) }}</p>
  <p class="soft">{{ say(T.noNumbers) }}</p>
  <p v-if="problem?.code === 'no_phone'" class="panel warn" role="alert">{{ problem.message }}</p>
  <FormProblem v-else :problem="problem" />
  <ListFrame
    :page="loadPage"
    :search="say(T.find)"
    :states="[
      { value: 'failed', name: say(SENT.failed) },
      { value: 'all', name: say(T.everything) },
      ...(['waiting', 'accepted', 'delivered'] as const).map((value) => ({ value, name: say(SENT[value]) })),
    ]"
    :orders="[
      { value: 'newest', name: say(T.newest) },
      { value: 'oldest', name: say(T.oldest) },
    ]"
    :sheet="{ path: `/api/v1/communities/${community}/messages`, name: say(T.messages) }"
  >
    <template #default="{ rows }">
      <div class="scroll">
        <table class="list">
          <thead>
            <tr>
              <th scope="col">{{ say(T.time) }}</th>
              <th scope="col">{{ say(T.about) }}</th>
              <th scope="col">{{ say(T.state) }}</th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="message in rows" :key="message.id">
              <td>{{ say(moment(message.created_at)) }}</td>
              <td>{{ say(MESSAGES[message.template]) }}</td>
              <td>
                <span class="tag" :class="{ bad: message.state === 'failed', good: message.state === 'delivered' }">{{
                  say(SENT[message.state])
                }}</span>
                <small v-if="message.because" class="apart">{{ say(FAILURES[message.because]) }}</small>
              </td>
            </tr>
          </tbody>
        </table>
      </div>
    </template>
    <template #none><p class="empty">{{ say(T.noMessage) }}</p></template>
  </ListFrame>
</template>
