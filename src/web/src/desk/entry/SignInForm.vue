<script setup lang="ts">
/** The sign-in form. It asks for a login and password, and then for a code if the server requires one. */
import { nextTick, onMounted, ref, useTemplateRef } from 'vue';
import type { Refused } from '../../base/api.ts';
import { useForm } from '../../base/form.ts';
import TextField from '../../base/parts/TextField.vue';
import { asRefused } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { adviceFor } from '../desktop-advice.ts';
import { findMissingProof, requestSignInCode, signIn, type MissingProof } from '../session.ts';
import AppCodeField from './AppCodeField.vue';
import SmsCodeField from './SmsCodeField.vue';
import PasswordField from './PasswordField.vue';

const { known = '', pendingSignIn } = defineProps<{
  /** The login to prefill. */
  known?: string;
  /** A sign-in to continue, whose password has already been accepted. */
  pendingSignIn?: { readonly password: string; readonly missing: MissingProof } | undefined;
}>();

const login = ref(known);
const password = ref(pendingSignIn?.password ?? '');
const missing = ref(pendingSignIn?.missing);
const phone = ref('');
const code = ref('');
// Teams that use an app often share one laptop, and its codes cost nothing.
const trustsBrowser = ref(missing.value !== 'app');
const { sending, problem, wrong, send } = useForm();
const form = useTemplateRef<HTMLFormElement>('form');

async function focus(): Promise<void> {
  // Wait for any enclosing dialog to open, because opening moves the focus to its first field.
  await nextTick();
  form.value?.querySelector<HTMLInputElement>(known && !missing.value ? 'input[type=password]' : 'input')?.focus();
}
onMounted(focus);

const enteredPhone = (): { phone?: string } =>
  missing.value === 'phone' && phone.value.trim() ? { phone: phone.value.trim() } : {};
const requestCode = () => requestSignInCode({ login: login.value.trim(), password: password.value, ...enteredPhone() });

function resetFields(): void {
  password.value = '';
  code.value = '';
  missing.value = undefined;
}

function startOver(): void {
  resetFields();
  problem.value = undefined;
  void focus();
}

const submit = (): Promise<void> =>
  send(async () => {
    try {
      await signIn(
        login.value.trim(),
        password.value,
        missing.value ? { code: code.value, remember: trustsBrowser.value, ...enteredPhone() } : {},
      );
      resetFields();
    } catch (reason) {
      const requiredProof = findMissingProof(asRefused(reason));
      if (!requiredProof || missing.value) throw reason;
      missing.value = requiredProof;
      trustsBrowser.value = requiredProof !== 'app';
      await focus();
    }
  });

function describeProblem({ code: errorCode, message }: Refused): string {
  return errorCode === 'sign_in_failed' ? t(adviceFor('wrongPassword', bilingual(message, message))) : message;
}

const TEXTS = {
  login: bilingual('登录名', 'Login'),
  password: bilingual('密码', 'Password'),
  in: bilingual('登录', 'Sign in'),
  forgot: bilingual(
    '忘记密码：请小区的负责人在“人员与设置”里给您一个新链接；负责人自己忘记了，请系统管理员给。',
    'Forgot your password? Ask the chair for a reset link from “Staff and settings”. If you are the chair, ask the operator.',
  ),
  needsCode: bilingual('还差一步：请输入短信里的验证码。', 'One more step: enter the code from the SMS.'),
  needsPhone: bilingual(
    '还差一步：请登记您自己的手机号。以后在新的电脑或手机上登录，验证码就发到这个号码。',
    'One more step: enter your mobile number. We will send a code to it whenever you sign in on a new device.',
  ),
  phone: bilingual('手机号', 'Mobile phone'),
  code: bilingual('短信验证码', 'SMS code'),
  remember: bilingual(
    '30 天内在这里登录不再要验证码（公用的电脑请不要选）',
    'Trust this device for 30 days (do not tick on a shared computer)',
  ),
  noCode: bilingual(
    '收不到短信，或者换了手机号：请找系统管理员要一个临时验证码。验证码不要告诉任何人，包括小区的负责人。',
    'If the SMS does not arrive or your number has changed, ask the operator for a code. Never share your code, even with the chair.',
  ),
  operatorCode: bilingual(
    '您就是系统管理员：在服务器上运行 yepiao admin sign-in-code 登录名，把它显示的验证码填在这里。短信欠费时也能用。用安装包装的，把 yepiao 换成 sudo yepiaoctl。',
    'If you are the operator, run yepiao admin sign-in-code LOGIN on the server and enter the code here. This works even when SMS is unavailable. If you installed the package, replace yepiao with sudo yepiaoctl.',
  ),
  lostApp: bilingual(
    '手机和备用码都丢了：请系统管理员运行 yepiao admin remove-authenticator 登录名。重设密码没有用。',
    'If you have lost both your phone and your recovery codes, ask the operator to run yepiao admin remove-authenticator LOGIN. A password reset will not help.',
  ),
  back: bilingual('返回，重新输入登录名和密码', 'Back to login and password'),
};
</script>

<template>
  <form ref="form" @submit.prevent="submit">
    <template v-if="missing">
      <p v-if="missing !== 'app'"><b>{{ t(missing === 'phone' ? TEXTS.needsPhone : TEXTS.needsCode) }}</b></p>
      <TextField
        v-if="missing === 'phone'"
        v-model="phone"
        :label="t(TEXTS.phone)"
        type="tel"
        optional
        :wrong="wrong['phone']"
      />
      <AppCodeField v-if="missing === 'app'" v-model="code" />
      <SmsCodeField
        v-else
        v-model="code"
        :label="t(TEXTS.code)"
        :request="requestCode"
        :at-once="missing === 'code'"
        :wrong="wrong['code']"
      />
      <div class="field">
        <label class="tick">
          <input v-model="trustsBrowser" type="checkbox" />{{ t(TEXTS.remember) }}
        </label>
      </div>
    </template>
    <template v-else>
      <div class="field">
        <label for="login">{{ t(TEXTS.login) }}</label>
        <input
          id="login"
          v-model="login"
          type="text"
          name="username"
          autocomplete="username"
          autocapitalize="none"
          spellcheck="false"
          maxlength="100"
          required
        />
      </div>
      <PasswordField v-model="password" :label="t(TEXTS.password)" autocomplete="current-password" />
    </template>
    <p v-if="problem && !wrong['code']" class="panel bad" role="alert">
      <span aria-hidden="true">✗ </span>{{ describeProblem(problem) }}
    </p>
    <button type="submit" class="button main" :disabled="sending">{{ t(TEXTS.in) }}</button>
    <p v-if="missing === 'app'" class="hint">{{ t(adviceFor('lostAuthenticator', TEXTS.lostApp)) }}</p>
    <p v-else class="hint">{{ t(missing ? TEXTS.noCode : adviceFor('forgottenPassword', TEXTS.forgot)) }}</p>
    <p v-if="missing && missing !== 'app'" class="hint">{{ t(TEXTS.operatorCode) }}</p>
    <button v-if="missing" type="button" class="quiet" @click="startOver">{{ t(TEXTS.back) }}</button>
  </form>
</template>
