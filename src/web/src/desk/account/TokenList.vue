<script setup lang="ts">
/** The valid tokens of programs, one's own or everybody's, each with the button that revokes it. */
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

type Token = RowOf<'/api/v1/me/tokens'>;

const { path } = defineProps<{ path: '/api/v1/me/tokens' | '/api/v1/system/tokens' }>();
const loadPage = (cursor: string | undefined) => read(api.GET(path, { params: { query: cursor ? { cursor } : {} } }));
const revokedCount = ref(0);
/** The token whose button was pressed once. Revoking cannot be undone, so it takes a second press. */
const chosen = ref('');
const { sending, problem, send } = useForm();
const revoke = ({ id }: Token): Promise<void> =>
  send(async () => {
    await read(api.DELETE('/api/v1/tokens/{token}', { params: { path: { token: id } } }));
    revokedCount.value += 1;
    tell(T.revoked);
  });
const describeUse = ({ used_at: usedAt }: Token): Said => (usedAt ? labelled(T.used, moment(usedAt)) : T.unused);
const T = {
  made: said('生成', 'Made'),
  used: said('最近使用', 'Last used'),
  unused: said('还没有用过', 'Not used yet'),
  revoke: said('作废', 'Revoke'),
  sure: said('确定作废，不能恢复', 'Revoke it for good'),
  revoked: said('程序令牌已作废，用它的程序不能再登录。', 'The token is revoked; its program can no longer sign in.'),
  none: said('现在没有程序令牌。', 'There is no token now.'),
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
            <p>{{ say(labelled(T.made, moment(token.created_at))) }} · {{ say(describeUse(token)) }}</p>
          </div>
          <button
            type="button"
            class="small-button"
            :disabled="sending"
            @click="chosen === token.id ? revoke(token) : (chosen = token.id)"
            >{{
              say(chosen === token.id ? T.sure : T.revoke)
            }}</button
          >
        </li>
      </ul>
    </template>
    <template #none><p class="soft">{{ say(T.none) }}</p></template>
  </MoreRows>
</template>
