<script setup lang="ts">
/** Lists the active API tokens of the user or of all users, each with a revoke button. */
import { ref } from 'vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import MoreRows from '../../base/parts/MoreRows.vue';
import type { RowOf } from '../../base/query.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { moment } from '../calendar.ts';
import { api } from '../client.ts';
import { tell } from '../told.ts';
import { labelled } from '../words.ts';
import { TOKEN_WORDS } from './token-words.ts';

type Token = RowOf<'/api/v1/me/tokens'>;

const { path } = defineProps<{ path: '/api/v1/me/tokens' | '/api/v1/system/tokens' }>();
const loadPage = (cursor: string | undefined) => api.GET(path, { params: { query: cursor ? { cursor } : {} } });
const revokedCount = ref(0);
/** The token whose button was pressed once. Revoking cannot be undone, so it takes a second press. */
const tokenToConfirm = ref('');
const [revoke, { sending, problem }] = useAction(async ({ id }: Token) => {
  await api.DELETE('/api/v1/tokens/{token}', { params: { path: { token: id } } });
  revokedCount.value += 1;
  tell(TEXTS.revoked);
});
const describeUse = ({ used_at: usedAt }: Token): Bilingual =>
  usedAt ? labelled(TEXTS.used, moment(usedAt)) : TEXTS.unused;
const describeExpiry = ({ expires_at: expiresAt }: Token): Bilingual =>
  expiresAt ? labelled(TEXTS.expires, moment(expiresAt)) : TOKEN_WORDS.unlimited;

function describeAccess(token: Token): Bilingual {
  if (token.sign_in_only) {
    return TOKEN_WORDS.signInOnly;
  }

  const [scope, secondScope] = token.scopes ?? [];
  if (scope) {
    return TOKEN_WORDS[secondScope ? 'rollAndEvents' : scope];
  }
  return token.read_only ? TOKEN_WORDS.readOnly : TOKEN_WORDS.full;
}

const TEXTS = {
  expires: bilingual('到期', 'Expires'),
  made: bilingual('生成', 'Created'),
  used: bilingual('最近使用', 'Last used'),
  unused: bilingual('还没有用过', 'Not used yet'),
  revoke: bilingual('作废', 'Revoke'),
  sure: bilingual('确定作废，不能恢复', 'Revoke permanently'),
  revoked: bilingual('程序令牌已作废，不能再用。', 'The token has been revoked and no longer works.'),
  none: bilingual('现在没有程序令牌。', 'There are no API tokens.'),
};
</script>

<template>
  <FormProblem :problem="problem" />
  <MoreRows :key="revokedCount" :page="loadPage">
    <template #default="{ rows }">
      <ul class="list">
        <li v-for="token in rows" :key="token.id">
          <div class="grow">
            <strong lang="zh-CN">{{ token.name }}</strong> <small>{{ token.login }}</small>
            <p>{{ t(describeAccess(token)) }} · {{ t(describeExpiry(token)) }}</p>
            <p>{{ t(labelled(TEXTS.made, moment(token.created_at))) }} · {{ t(describeUse(token)) }}</p>
          </div>
          <button
            type="button"
            class="small-button"
            :disabled="sending"
            @click="tokenToConfirm === token.id ? revoke(token) : (tokenToConfirm = token.id)"
          >
            {{ t(tokenToConfirm === token.id ? TEXTS.sure : TEXTS.revoke) }}
          </button>
        </li>
      </ul>
    </template>
    <template #none><p class="soft">{{ t(TEXTS.none) }}</p></template>
  </MoreRows>
</template>
