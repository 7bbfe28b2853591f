<script setup lang="ts">
/** Lists the active API tokens of the user or of all users, each with a revoke button. */
import { ref } from 'vue';
import { said, type Said } from '../../audit/said.ts';
import type { RowOf } from '../../base/asked.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import MoreRows from '../../base/parts/MoreRows.vue';
import { moment } from '../calendar.ts';
import { api, read } from '../client.ts';
import { tell } from '../told.ts';
import { labelled } from '../words.ts';
import { TOKEN_WORDS } from './token-words.ts';

type Token = RowOf<'/api/v1/me/tokens'>;

const { path } = defineProps<{ path: '/api/v1/me/tokens' | '/api/v1/system/tokens' }>();
const loadPage = (cursor: string | undefined) => read(api.GET(path, { params: { query: cursor ? { cursor } : {} } }));
const revokedCount = ref(0);
/** The token whose button was pressed once. Revoking cannot be undone, so it takes a second press. */
const tokenToConfirm = ref('');
const { sending, problem, send } = useForm();
const revoke = ({ id }: Token): Promise<void> =>
  send(async () => {
    await read(api.DELETE('/api/v1/tokens/{token}', { params: { path: { token: id } } }));
    revokedCount.value += 1;
    tell(T.revoked);
  });
const describeUse = ({ used_at: usedAt }: Token): Said => (usedAt ? labelled(T.used, moment(usedAt)) : T.unused);
const describeExpiry = ({ expires_at: expiresAt }: Token): Said =>
  expiresAt ? labelled(T.expires, moment(expiresAt)) : TOKEN_WORDS.unlimited;

function describeAccess(token: Token): Said {
  if (token.sign_in_only) {
    return TOKEN_WORDS.signInOnly;
  }
  return token.read_only ? TOKEN_WORDS.readOnly : TOKEN_WORDS.full;
}

const T = {
  expires: said('到期', 'Expires'),
  made: said('生成', 'Created'),
  used: said('最近使用', 'Last used'),
  unused: said('还没有用过', 'Not used yet'),
  revoke: said('作废', 'Revoke'),
  sure: said('确定作废，不能恢复', 'Revoke permanently'),
  revoked: said('程序令牌已作废，不能再用。', 'The token has been revoked and no longer works.'),
  none: said('现在没有程序令牌。', 'There are no API tokens.'),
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
            <p>{{ say(describeAccess(token)) }} · {{ say(describeExpiry(token)) }}</p>
            <p>{{ say(labelled(T.made, moment(token.created_at))) }} · {{ say(describeUse(token)) }}</p>
          </div>
          <button
            type="button"
            class="small-button"
            :disabled="sending"
            @click="tokenToConfirm === token.id ? revoke(token) : (tokenToConfirm = token.id)"
            >{{
              say(tokenToConfirm === token.id ? T.sure : T.revoke)
            }}</button
          >
        </li>
      </ul>
    </template>
    <template #none><p class="soft">{{ say(T.none) }}</p></template>
  </MoreRows>
</template>
