<script setup lang="ts">
/** Creates an API token and shows it once. */
import { ref } from 'vue';
import { said } from '../../audit/said.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import TextField from '../../base/parts/TextField.vue';
import { api, read } from '../client.ts';
import CopyButton from '../parts/CopyButton.vue';
import DialogFrame from '../parts/DialogFrame.vue';
import { W } from '../words.ts';
import type { SecondFactor } from './codes.ts';
import CredentialFields from './CredentialFields.vue';

const { factor } = defineProps<{ factor: SecondFactor }>();
const emit = defineEmits<{ close: []; made: [] }>();
const name = ref('');
const password = ref('');
const code = ref('');
const token = ref('');

const { sending, problem, wrong, key, send } = useForm();
const create = (): Promise<void> =>
  send(async () => {
    const body = { name: name.value, password: password.value, ...(factor !== 'none' && { code: code.value }) };
    token.value = (await read(api.POST('/api/v1/me/tokens', { params: { header: key(body.name) }, body }))).token;
    emit('made');
  });

const T = {
  heading: said('生成程序令牌', 'Create an API token'),
  warning: said(
    '拿到令牌的人不用验证码就能以您的名义办事。别人向您要令牌，请不要给。',
    'Anyone with this token can act as you without a code. Never give it to someone who asks for it.',
  ),
  name: said('给哪个程序用', 'Application name'),
  create: said('生成', 'Create'),
  once: said(
    '令牌只显示这一次。请把它填在程序里原来填密码的地方，登录名不变。',
    'The token is shown only once. Use it in place of the password, with the same login.',
  ),
  token: said('程序令牌', 'Token'),
  copy: said('复制令牌', 'Copy the token'),
};
</script>

<template>
  <DialogFrame :heading="say(T.heading)" @close="$emit('close')">
    <template v-if="token">
      <div class="field">
        <p class="panel warn">{{ say(T.once) }}</p>
        <textarea :value="token" rows="2" readonly :aria-label="say(T.token)" />
      </div>
      <div class="actions">
        <CopyButton class="button main" :text="token">{{ say(T.copy) }}</CopyButton>
        <button type="button" class="button" @click="$emit('close')">{{ say(W.close) }}</button>
      </div>
    </template>
    <form v-else @submit.prevent="create">
      <p class="panel warn">{{ say(T.warning) }}</p>
      <TextField v-model="name" :label="say(T.name)" :most="40" :wrong="wrong['name']" />
      <CredentialFields
        v-model:password="password"
        v-model:code="code"
        :factor="factor"
        :problem="problem"
        :code-error="wrong['code']"
      />
      <div class="actions">
        <button type="submit" class="button main" :disabled="sending">{{ say(T.create) }}</button>
        <button type="button" class="button" @click="$emit('close')">{{ say(W.cancel) }}</button>
      </div>
    </form>
  </DialogFrame>
</template>
