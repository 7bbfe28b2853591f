<script setup lang="ts">
/** The form for changing the user's own name and phone number. */
import { computed, ref } from 'vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import type { Schema } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { api, type Versioned } from '../client.ts';
import SmsCodeField from '../entry/SmsCodeField.vue';
import { learnWhoIAm, session } from '../session.ts';
import { tell } from '../told.ts';
import { DESK_TEXTS } from '../words.ts';
import { requestOwnCode } from './codes.ts';

const { profile, needsCode, reload } = defineProps<{
  profile: Versioned<Schema<'Profile'>>;
  needsCode: boolean;
  reload: () => Promise<void>;
}>();
const name = ref(profile.value.name);
const phone = ref(profile.value.phone ?? '');
const oldCode = ref('');
const newCode = ref('');
const asksForCodes = computed(() => needsCode && ![profile.value.phone, ''].includes(phone.value.trim()));

const [save, { sending, problem, wrong }] = useAction(async () => {
  const number = phone.value.trim();
  const codes = asksForCodes.value ? { code: oldCode.value, new_phone_code: newCode.value } : {};
  const body = { name: name.value, ...(number && { phone: number }), ...codes };
  // Reload on failure too, so that a retry after an edit conflict uses the latest version.
  const saved = await api
    .PUT('/api/v1/me/profile', { params: { header: { 'If-Match': profile.version } }, body })
    .finally(reload);

  name.value = saved.name;
  phone.value = saved.phone ?? '';
  oldCode.value = '';
  newCode.value = '';

  await learnWhoIAm();
  tell(TEXTS.saved);
});

const TEXTS = {
  heading: bilingual('姓名和手机号', 'Name and phone'),
  login: bilingual('登录名：', 'Login: '),
  name: bilingual('姓名', 'Name'),
  nameHint: bilingual('同事看到的名字。修改会记入操作记录。', 'The name your colleagues see. Changes are logged.'),
  phone: bilingual('手机号（可以不填）', 'Mobile phone (optional)'),
  phoneHint: bilingual('加密保存；同事查看会留下记录。', 'Stored encrypted. Each access is logged.'),
  codePhone: bilingual('手机号（用来收登录验证码）', 'Mobile phone (for sign-in codes)'),
  twoCodes: bilingual(
    '换手机号，原来的号码和新号码各要一个验证码。原来的号码不用了，请找系统管理员。',
    'To change your phone number, enter the codes sent to both the old and new numbers. If you no longer have the old one, ask the operator.',
  ),
  oldCode: bilingual('原来的号码收到的验证码', 'Code sent to the old number'),
  newCode: bilingual('新号码收到的验证码', 'Code sent to the new number'),
  saved: bilingual('姓名和手机号已保存。', 'Your name and phone number have been saved.'),
};
</script>

<template>
  <form class="card" novalidate @submit.prevent="save">
    <header>
      <h2>{{ t(TEXTS.heading) }}</h2>
      <p>
        {{ t(TEXTS.login) }}<span lang="zh-CN">{{ session.me?.login }}</span>
      </p>
    </header>
    <FormProblem :problem="problem" />
    <TextField
      v-model="name"
      :label="t(TEXTS.name)"
      :hint="t(TEXTS.nameHint)"
      :most="40"
      :wrong="wrong['name']"
      autocomplete="name"
    />
    <TextField
      v-model="phone"
      :label="t(needsCode ? TEXTS.codePhone : TEXTS.phone)"
      :hint="t(TEXTS.phoneHint)"
      type="tel"
      optional
      :wrong="wrong['phone']"
    />
    <template v-if="asksForCodes">
      <template v-if="profile.value.phone">
        <p>{{ t(TEXTS.twoCodes) }}</p>
        <SmsCodeField v-model="oldCode" :label="t(TEXTS.oldCode)" :request="() => requestOwnCode()" />
      </template>
      <SmsCodeField v-model="newCode" :label="t(TEXTS.newCode)" :request="() => requestOwnCode(phone.trim())" />
    </template>
    <button type="submit" class="button main" :disabled="sending">{{ t(DESK_TEXTS.save) }}</button>
  </form>
</template>
