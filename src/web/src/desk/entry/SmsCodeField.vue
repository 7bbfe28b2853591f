<script setup lang="ts">
/** A field for an SMS code, with a button to request one. */
import { computed, onMounted, shallowRef } from 'vue';
import { nextStep } from '../../base/api.ts';
import CodeField from '../../base/CodeField.vue';
import type { Schema } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { useAction } from '../action.ts';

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
const [requestCode, { sending, problem }] = useAction(async () => {
  sent.value = await request();
});
onMounted(() => atOnce && void requestCode());

const sentTo = computed(() => {
  const lastDigits = sent.value?.phone_end;
  return lastDigits
    ? bilingual(
        `验证码已发到尾号 ${lastDigits} 的手机，10 分钟内有效。`,
        `We sent a code to the number ending in ${lastDigits}. It is valid for 10 minutes.`,
      )
    : undefined;
});

const TEXTS = {
  first: bilingual('获取验证码', 'Send me a code'),
  tooSoon: bilingual(
    '这次没有发新的验证码，因为要得太频繁；用过的验证码不能再用。',
    'It is too soon to send another code. Each code works only once.',
  ),
  again: bilingual('没收到，再发一次', 'Send another'),
};
</script>

<template>
  <div role="status"><p v-if="sentTo" class="panel good">{{ t(sentTo) }}</p></div>
  <p v-if="problem" class="panel bad" role="alert">
    <span aria-hidden="true">✗ </span>{{ problem.code === 'code_too_soon' ? t(TEXTS.tooSoon) : problem.fields[0]?.detail || problem.message }}
    <template v-if="problem.status === 429">{{ t(nextStep(problem)) }}</template>
  </p>
  <p>
    <button type="button" class="button" :disabled="sending" @click="requestCode">
      {{ t(sent ? TEXTS.again : TEXTS.first) }}
    </button>
  </p>
  <CodeField v-model="code" :label="label" :most="10" is-numeric is-one-time :wrong="wrong" />
</template>
