<script setup lang="ts">
/** Lets the operator configure two-factor sign-in and review all API tokens and sign-ins. */
import { service } from '../../base/service.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import { bilingual, t } from '../../i18n/index.ts';
import SignInTable from '../account/SignInTable.vue';
import TokenList from '../account/TokenList.vue';
import { api } from '../client.ts';
import type { ListQuery } from '../pages.ts';
import ListFrame from '../parts/ListFrame.vue';
import SecondFactorCard from './SecondFactorCard.vue';

const loadPage = ({ q, cursor }: ListQuery) =>
  api.GET('/api/v1/system/sign-ins', { params: { query: { ...(q && { q }), ...(cursor && { cursor }) } } });
const TEXTS = {
  heading: bilingual('登录安全', 'Sign-ins'),
  tokens: bilingual('程序令牌', 'API tokens'),
  tokensHint: bilingual(
    '各人在“我的账号”里生成。用它登录不要验证码；不认识的请作废。',
    'Staff create tokens under My account. Tokens bypass sign-in codes, so revoke any that you do not recognise.',
  ),
  log: bilingual('所有账号的登录记录', 'Sign-in history'),
  logHint: bilingual('保存 6 个月', 'Kept for six months'),
  search: bilingual('完整的登录名', 'Full login name'),
};
</script>

<template>
  <h1 class="unseen">{{ t(TEXTS.heading) }}</h1>
  <SecondFactorCard v-if="!service.isDesktop" />
  <FoldPart :title="t(TEXTS.tokens)">
    <p class="soft">{{ t(TEXTS.tokensHint) }}</p>
    <TokenList path="/api/v1/system/tokens" />
  </FoldPart>
  <section class="card">
    <header>
      <h2>{{ t(TEXTS.log) }}</h2>
      <p>{{ t(TEXTS.logHint) }}</p>
    </header>
    <ListFrame :page="loadPage" :search="t(TEXTS.search)">
      <template #default="{ rows }"><SignInTable :rows="rows" with-login /></template>
    </ListFrame>
  </section>
</template>
