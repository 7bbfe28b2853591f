<script setup lang="ts">
/** The form for changing the user's own password. */
import { computed, ref } from 'vue';
import { useForm } from '../../base/form.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import type { Schema } from '../../base/query.ts';
import { withTitles } from '../../base/titles.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import PasswordField from '../entry/PasswordField.vue';
import { forgetWeakPassword, rejectWeakPassword } from '../entry/weak-password.ts';
import { session } from '../session.ts';
import { tell } from '../told.ts';

const { profile, reload } = defineProps<{ profile: Schema<'Profile'>; reload: () => Promise<void> }>();
const currentPassword = ref('');
const password = ref('');
const { sending, problem, wrong, send } = useForm();
const isCurrentPasswordWrong = computed(() => problem.value?.code === 'sign_in_failed');

const changePassword = (): Promise<void> =>
  send(async () => {
    await rejectWeakPassword(password.value, {
      login: session.me?.login ?? '',
      name: profile.name,
      phone: profile.phone ?? '',
    });
    await api.PUT('/api/v1/me/password', { body: { old: currentPassword.value, password: password.value } });

    currentPassword.value = '';
    password.value = '';
    forgetWeakPassword();
    // The account's version has changed, and the profile form needs the new one.
    await reload();
    tell(TEXTS.changed);
  });

const TEXTS = {
  heading: bilingual('密码', 'Password'),
  old: bilingual('现在的密码', 'Current password'),
  oldWrong: withTitles(({ chair }) =>
    bilingual(
      `现在的密码不对。忘了的话，请${chair.zh}或系统管理员发一个重设密码的链接。`,
      `Incorrect password. If you have forgotten it, ask the ${chair.en} or the operator for a reset link.`,
    ),
  ),
  password: bilingual('新密码', 'New password'),
  passwordHint: bilingual(
    '至少 10 个字，里面不要有登录名；一句好记的话最好。',
    'Use at least 10 characters, and do not include your login. A memorable sentence works best.',
  ),
  change: bilingual('修改密码', 'Change the password'),
  changed: bilingual(
    '密码已修改。在别的电脑和手机上要重新登录。',
    'Your password has been changed. You will need to sign in again on other devices.',
  ),
};
</script>

<template>
  <form class="card" novalidate @submit.prevent="changePassword">
    <header><h2>{{ t(TEXTS.heading) }}</h2></header>
    <FormProblem v-if="!isCurrentPasswordWrong" :problem="problem" />
    <PasswordField
      v-model="currentPassword"
      :label="t(TEXTS.old)"
      :wrong="isCurrentPasswordWrong ? t(TEXTS.oldWrong) : undefined"
      autocomplete="current-password"
    />
    <PasswordField
      v-model="password"
      :label="t(TEXTS.password)"
      :hint="t(TEXTS.passwordHint)"
      :wrong="wrong['password']"
      autocomplete="new-password"
    />
    <button type="submit" class="button" :disabled="sending">{{ t(TEXTS.change) }}</button>
  </form>
</template>
