<script setup lang="ts">
/** Shows the number of active sessions above the slot, and the sign-in history below it. */
import { MonitorSmartphone } from 'lucide';
import { computed } from 'vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import MoreRows from '../../base/parts/MoreRows.vue';
import { bilingual, t } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { api } from '../client.ts';
import VerdictCard from '../term/VerdictCard.vue';
import { tell } from '../told.ts';
import SignInTable from './SignInTable.vue';

const { otherSessions, reload } = defineProps<{ otherSessions: number; reload: () => Promise<void> }>();
const loadPage = (cursor: string | undefined) =>
  api.GET('/api/v1/me/sign-ins', { params: { query: { limit: 10, ...(cursor && { cursor }) } } });

const [endOtherSessions, { sending, problem }] = useAction(async () => {
  await api.DELETE('/api/v1/me/other-sessions');
  await reload();
  tell(TEXTS.ended);
});

const sessionSummary = computed(() =>
  otherSessions > 0
    ? bilingual(`除了这里，还有 ${otherSessions} 处登录着`, `Other active sessions: ${otherSessions}`)
    : bilingual('现在只在这里登录着', 'You have no other active sessions'),
);
const TEXTS = {
  heading: bilingual('登录记录', 'Sign-ins'),
  hint: bilingual(
    '下面是 6 个月以来的登录，看不出哪些还登录着。有不是您本人的登录，请马上换一个密码，并告诉系统管理员。',
    'This list covers the last six months. It does not show which sessions are still active. If you do not recognise a sign-in, change your password at once and tell the operator.',
  ),
  end: bilingual('在其他电脑和手机上退出', 'Sign out everywhere else'),
  ended: bilingual('在其他电脑和手机上都已退出。', 'You are signed out everywhere else.'),
  none: bilingual('还没有记录。', 'There are none yet.'),
};
</script>

<template>
  <VerdictCard :icon="MonitorSmartphone" :heading="t(sessionSummary)">
    <button v-if="otherSessions > 0" type="button" class="button" :disabled="sending" @click="endOtherSessions">
      {{ t(TEXTS.end) }}
    </button>
  </VerdictCard>
  <FormProblem :problem="problem" />
  <slot />
  <FoldPart :title="t(TEXTS.heading)">
    <p class="soft">{{ t(TEXTS.hint) }}</p>
    <MoreRows :page="loadPage">
      <template #default="{ rows }"><SignInTable :rows="rows" /></template>
      <template #none><p class="soft">{{ t(TEXTS.none) }}</p></template>
    </MoreRows>
  </FoldPart>
</template>
