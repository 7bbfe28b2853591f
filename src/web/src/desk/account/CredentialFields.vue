<script setup lang="ts">
/** Asks for the password and second factor that confirm a change to the account, and shows the form's error. */
import { computed } from 'vue';
import type { Refused } from '../../base/api.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import { bilingual, t } from '../../i18n/index.ts';
import AppCodeField from '../entry/AppCodeField.vue';
import SmsCodeField from '../entry/SmsCodeField.vue';
import PasswordField from '../entry/PasswordField.vue';
import { CODE_LABEL, requestOwnCode, type SecondFactor } from './codes.ts';

const { problem } = defineProps<{
  factor: SecondFactor;
  problem: Refused | undefined;
  codeError: string | undefined;
}>();
/** The fields are mutated in place. */
const credentials = defineModel<{ password: string; code: string }>({ required: true });

const isPasswordWrong = computed<boolean>(() => problem?.code === 'sign_in_failed');

const TEXTS = {
  password: bilingual('您的密码', 'Your password'),
  passwordWrong: bilingual('密码不对，请再输一次。', 'Incorrect password. Please try again.'),
};
</script>

<template>
  <PasswordField
    v-model="credentials.password"
    :label="t(TEXTS.password)"
    :wrong="isPasswordWrong ? t(TEXTS.passwordWrong) : undefined"
    autocomplete="current-password"
  />
  <AppCodeField v-if="factor === 'app'" v-model="credentials.code" />
  <SmsCodeField
    v-else-if="factor === 'sms'"
    v-model="credentials.code"
    :label="t(CODE_LABEL)"
    :request="() => requestOwnCode()"
    :wrong="codeError"
  />
  <FormProblem v-if="!isPasswordWrong && !codeError" :problem="problem" />
</template>
