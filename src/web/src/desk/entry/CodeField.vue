<script setup lang="ts">
/** A field for an SMS code, with a button to request one. */
import { computed, onMounted, shallowRef } from 'vue';
import { said } from '../../audit/said.ts';
import { nextStep } from '../../base/api.ts';
import type { Schema } from '../../base/asked.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import TextField from '../../base/parts/TextField.vue';

const { request, atOnce = false } = defineProps<{
  label: string;
  /** Asks the server to send a code. */
  request: () => Promise<Schema<'StaffCodeSent'>>;
  /** Requests the first code automatically. */
  atOnce?: boolean;
  wrong?: string | undefined;
}>();
const code = defineModel<string>({ required: true });

const sent = shallowRef<Schema<'StaffCodeSent'>>();
const { sending, problem, send } = useForm();
const requestCode = (): Promise<void> =>
  send(async () => {
    sent.value = await request();
  });
onMounted(() => atOnce && void requestCode());

const sentTo = computed(() => {
  const lastDigits = sent.value?.phone_end;
  return lastDigits
    ? said(
        `验证码已发到尾号 ${lastDigits} 的手机，10 分钟内有效。`,
        `We sent a code to the number ending in ${lastDigits}. It is valid for 10 minutes.`,
      )
    : undefined;
});

const T = {
  first: said('获取验证码', 'Send me a code'),
  tooSoon: said(
    '这次没有发新的验证码，因为要得太频繁；用过的验证码不能再用。',
    'It is too soon to send another code. Each code works only once.',
  ),
  again: said('没收到，再发一次', 'Send another'),
};
</script>

<template>
  <div role="status"><p v-if="sentTo" class="panel good">{{ say(sentTo) }}</p></div>
  <p v-if="problem" class="panel bad" role="alert">
    <span aria-hidden="true">✗ </span>{{
      problem.code === 'code_too_soon' ? say(T.tooSoon) : problem.fields[0]?.detail || problem.message
    }}
    <template v-if="problem.status === 429">{{ say(nextStep(problem)) }}</template>
  </p>
  <p
    ><button type="button" class="button" :disabled="sending" @click="requestCode">{{
      say(sent ? T.again : T.first)
    }}</button></p
  >
  <TextField v-model="code" :label="label" :most="10" inputmode="numeric" autocomplete="one-time-code" :wrong="wrong" />
</template>
