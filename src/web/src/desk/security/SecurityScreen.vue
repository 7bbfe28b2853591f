<script setup lang="ts">
/** Lets the operator configure two-factor sign-in and review all API tokens and sign-ins. */
import { said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import { service } from '../../base/service.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import SignInTable from '../account/SignInTable.vue';
import TokenList from '../account/TokenList.vue';
import { api, read } from '../client.ts';
import type { ListQuery } from '../pages.ts';
import ListFrame from '../parts/ListFrame.vue';
import SecondFactorCard from './SecondFactorCard.vue';

const loadPage = ({ q, cursor }: ListQuery) =>
  read(api.GET('/api/v1/system/sign-ins', { params: { query: { ...(q && { q }), ...(cursor && { cursor }) } } }));
const T = {
  heading: said('登录安全', 'Sign-ins'),
  tokens: said('程序令牌', 'API tokens'),
  tokensHint: said(
    '各人在“我的账号”里生成。用它登录不要验证码；不认识的请作废。',
    'Staff create tokens under My account. Tokens bypass sign-in codes, so revoke any that you do not recognise.',
  ),
  log: said('所有账号的登录记录', 'Sign-in history'),
  logHint: said('保存 6 个月', 'Kept for six months'),
  search: said('完整的登录名', 'Full login name'),
};
</script>

<template>
  <h1 class="unseen">{{ say(T.heading) }}</h1>
  <SecondFactorCard v-if="!service.isDesktop" />
  <FoldPart :title="say(T.tokens)">
    <p class="soft">{{ say(T.tokensHint) }}</p>
    <TokenList path="/api/v1/system/tokens" />
  </FoldPart>
  <section class="card">
    <header>
      <h2>{{ say(T.log) }}</h2>
      <p>{{ say(T.logHint) }}</p>
    </header>
    <ListFrame :page="loadPage" :search="say(T.search)">
      <template #default="{ rows }"><SignInTable :rows="rows" with-login /></template>
    </ListFrame>
  </section>
</template>
