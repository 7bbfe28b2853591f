<script setup lang="ts">
/** Lets an undecided owner request an SMS reminder before voting closes. */
import { Clock } from 'lucide';
import { ref } from 'vue';
import { fetchJson, Refused } from '../../base/api.ts';
import GoRow from '../../base/parts/GoRow.vue';
import { sendsNotices } from '../../base/service.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { timeSaid } from '../format.ts';
import { state } from '../voting.ts';

const at = ref(0);
const problem = ref('');
async function request(): Promise<void> {
  const poll = state.poll?.id ?? '';
  const session = state.session?.session;
  try {
    at.value = Date.parse((await fetchJson(`polls/${poll}/cast-sessions/reminder`, { body: { session } })).at);
  } catch (reason) {
    if (!(reason instanceof Refused)) throw reason;
    problem.value = reason.message;
  }
}
const ASK = bilingual('晚点再投，到时提醒我', 'Remind me later');
const PLANNED = bilingual(
  '请收好通知单。不管投没投，都会发短信提醒您：',
  'Keep your slip. You will get an SMS even if you have voted: ',
);
</script>

<template>
  <p v-if="at" class="panel" role="status">
    {{ t(PLANNED) }}<span class="time">{{ timeSaid(at) }}</span>
  </p>
  <template v-else-if="sendsNotices()">
    <GoRow :icon="Clock" :label="ASK" @click="request" />
    <p v-if="problem" class="panel bad" role="alert">{{ problem }}</p>
  </template>
</template>
