<script setup lang="ts">
/** My account (我的账号): the user's name, phone number, password, authenticator, sign-in history and API tokens. */
import { ref } from 'vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import { useQuery } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { api, versioned } from '../client.ts';
import AuthenticatorCard from './authenticator/AuthenticatorCard.vue';
import { findSecondFactor } from './codes.ts';
import PasswordForm from './PasswordForm.vue';
import ProfileForm from './ProfileForm.vue';
import SignInsCard from './SignInsCard.vue';
import TokenDialog from './TokenDialog.vue';
import TokenList from './TokenList.vue';

const account = useQuery(async () => {
  const [profile, security] = await Promise.all([versioned.GET('/api/v1/me/profile'), api.GET('/api/v1/me/security')]);
  return { profile, security };
});
const isCreatingToken = ref(false);
const createdCount = ref(0);
const TEXTS = {
  heading: bilingual('我的账号', 'My account'),
  tokens: bilingual('程序令牌', 'API tokens'),
  tokensHint: bilingual('不写程序的人用不到', 'for developers only'),
  tokensNote: bilingual(
    '程序凭令牌使用您的账号，不用密码和验证码。改了密码，令牌照样能用；这里有您不认识的，请作废。',
    'API clients use a token instead of a password and code. Tokens stay valid when you change your password, so revoke any that you do not recognise.',
  ),
  make: bilingual('生成程序令牌', 'Create a token'),
};
</script>

<template>
  <h1>{{ t(TEXTS.heading) }}</h1>
  <AskedPart v-slot="{ value: { profile, security } }" :asked="account">
    <SignInsCard :other-sessions="security.other_sessions" :reload="account.again">
      <div class="grid halves">
        <ProfileForm :profile="profile" :needs-code="security.needs_code" :reload="account.again" />
        <PasswordForm :profile="profile.value" :reload="account.again" />
      </div>
      <AuthenticatorCard :security="security" @changed="account.again()" />
    </SignInsCard>
    <FoldPart :title="t(TEXTS.tokens)" :hint="t(TEXTS.tokensHint)">
      <p>{{ t(TEXTS.tokensNote) }}</p>
      <TokenList :key="createdCount" path="/api/v1/me/tokens" />
      <button type="button" class="button" @click="isCreatingToken = true">{{ t(TEXTS.make) }}</button>
    </FoldPart>
    <TokenDialog
      v-if="isCreatingToken"
      :factor="findSecondFactor(security)"
      @made="createdCount += 1"
      @close="isCreatingToken = false"
    />
  </AskedPart>
</template>
