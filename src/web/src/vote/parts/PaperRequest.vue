<script setup lang="ts">
/** One tap asks the staff for a paper ballot. Without a session the public page asks for the flat. */
import { ref } from 'vue';
import { said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import { pollOf } from '../slip.ts';
import { requestPaper, state } from '../voting.ts';
import { guarding } from './guarding.ts';
import ProblemPart from './ProblemPart.vue';

const poll = pollOf(location.pathname);
const isSent = ref(state.session?.paper_requested ?? false);
const { problem, busy, guarded } = guarding(() => undefined);
const send = (): Promise<void> =>
  guarded(async () => {
    await requestPaper();
    isSent.value = true;
  });

const ASK = said('请给我家送纸质选票', 'Bring me a paper ballot');
const SENT = said('已经告诉工作人员了。快到截止还没送来，请打电话。', 'The staff have been told. Call them if it has not come shortly before the end.');
const NOT_VOTED = said(
  '您还没有投票，也仍然可以用手机投；投了以后，这个申请自动取消。',
  'You have not voted yet, and can still vote here; that ends this request.',
);
</script>

<template>
  <ProblemPart v-if="problem" :problem="problem" />
  <div v-if="isSent" class="panel good" role="status">
    <p>{{ say(SENT) }}</p>
    <p v-if="state.session?.paper_requested">{{ say(NOT_VOTED) }}</p>
  </div>
  <button v-else-if="state.session" type="button" class="button" :disabled="busy" @click="send">{{ say(ASK) }}</button>
  <a v-else-if="poll" class="button" :href="`/p/${poll}#/request`">{{ say(ASK) }}</a>
</template>
