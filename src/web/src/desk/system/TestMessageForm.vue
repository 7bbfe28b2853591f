<script setup lang="ts">
/** Sends a test SMS. Shows the code that should arrive, or why sending failed. */
import { Send } from 'lucide';
import { computed, ref, shallowRef, watch } from 'vue';
import AppIcon from '../../base/parts/AppIcon.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import { useQuery, type Schema } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { api } from '../client.ts';

const emit = defineEmits<{ sent: [] }>();
const phone = ref('');
const profile = useQuery(() => api.GET('/api/v1/me/profile'));
watch(
  () => profile.value?.phone,
  (ownPhone) => {
    if (ownPhone && !phone.value) phone.value = ownPhone;
  },
);

const result = shallowRef<Schema<'TestMessageResult'>>();
const [submit, { sending, problem, wrong, key }] = useAction(async () => {
  result.value = undefined;
  const body = { phone: phone.value.trim() };
  result.value = await api.POST('/api/v1/system/test-messages', { params: { header: key(body) }, body });
  emit('sent');
});

const successMessage = computed(() => {
  const code = result.value?.code;
  return code
    ? bilingual(
        `已交给短信公司。手机应当收到验证码 ${code}。`,
        `The provider accepted the message. You should receive the code ${code}.`,
      )
    : undefined;
});

const TEXTS = {
  heading: bilingual('测试短信', 'Test message'),
  hint: bilingual(
    '马上发一条验证码，和业主投票时收到的一样。连发 5 条以后要等一会儿；操作记录里不记手机号。',
    'Sends a code like the ones owners receive. You can send five in a row before you have to wait. The phone number is not logged.',
  ),
  phone: bilingual('接收的手机号', 'Recipient’s phone'),
  sendTestMessage: bilingual('发送测试短信', 'Send a test message'),
  notReceivedHint: bilingual(
    '几分钟还没收到的话，请到短信公司的控制台查发送记录。',
    'If nothing arrives within a few minutes, check the provider’s delivery log.',
  ),
  notSentPrefix: bilingual('没有发出去。', 'The message was not sent. '),
};
</script>

<template>
  <form class="card" novalidate @submit.prevent="submit">
    <header><h2>{{ t(TEXTS.heading) }}</h2></header>
    <p class="soft">{{ t(TEXTS.hint) }}</p>
    <FormProblem :problem="problem" />
    <TextField v-model="phone" :label="t(TEXTS.phone)" type="tel" :wrong="wrong['phone']" />
    <div role="status">
      <p v-if="successMessage" class="panel good"><b>{{ t(successMessage) }}</b> {{ t(TEXTS.notReceivedHint) }}</p>
      <p v-if="result?.failure" class="panel bad">
        <b>{{ t(TEXTS.notSentPrefix) }}</b>{{ t(result.failure) }}
      </p>
    </div>
    <button type="submit" class="button" :disabled="sending">
      <AppIcon :icon="Send" />{{ t(TEXTS.sendTestMessage) }}
    </button>
  </form>
</template>
