<script setup lang="ts">
/** The field for a code by SMS, with the button that has one sent. */
import { computed, onMounted, shallowRef } from 'vue';
import { said } from '../../audit/said.ts';
import { nextStep } from '../../base/api.ts';
import type { Schema } from '../../base/asked.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import TextField from '../../base/parts/TextField.vue';

const { request, atOnce = false } = defineProps<{
  label: string;
  /** Has the code sent. */
  request: () => Promise<Schema<'StaffCodeSent'>>;
  /** Whether the first code is sent without a press. */
  atOnce?: boolean;
  wrong?: string | undefined;
}>();
const code = defineModel<string>({ required: true });
const sent = shallowRef<Schema<'StaffCodeSent'>>();
const { sending, problem, send } = useForm();
const ask = (): Promise<void> =>
  send(async () => {
    sent.value = await request();
  });
onMounted(() => atOnce && void ask());

const sentTo = computed(() => {
  const end = sent.value?.phone_end;
  return end
    ? said(
        `验证码已发到尾号 ${end} 的手机，10 分钟内有效。`,
        `A code went to the phone ending in ${end}. It is good for 10 minutes.`,
      )
    : undefined;
});
const T = {
  first: said('获取验证码', 'Send me a code'),
  tooSoon: said(
    '这次没有发新的验证码，因为要得太频繁；用过的验证码不能再用。',
    'No new code was sent, because it is too soon; a code that was used does not work again.',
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
    ><button type="button" class="button" :disabled="sending" @click="ask">{{
      say(sent ? T.again : T.first)
    }}</button></p
  >
  <TextField v-model="code" :label="label" :most="10" inputmode="numeric" autocomplete="one-time-code" :wrong="wrong" />
</template>
