<script setup lang="ts">
/** Creates an API token and shows it once. */
import { reactive, ref } from 'vue';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import TextField from '../../base/parts/TextField.vue';
import { serviceNow } from '../../base/service.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { api } from '../client.ts';
import { DAY } from '../local-time.ts';
import CopyButton from '../parts/CopyButton.vue';
import DialogFrame from '../parts/DialogFrame.vue';
import FormActions from '../parts/FormActions.vue';
import { DESK_TEXTS } from '../words.ts';
import type { SecondFactor } from './codes.ts';
import CredentialFields from './CredentialFields.vue';
import { TOKEN_WORDS } from './token-words.ts';

const ACCESS_LEVELS = ['readOnly', 'roll', 'events', 'rollAndEvents', 'full'] as const;
type AccessLevel = (typeof ACCESS_LEVELS)[number];
const SCOPES: Partial<Record<AccessLevel, ('roll' | 'events')[]>> = {
  roll: ['roll'],
  events: ['events'],
  rollAndEvents: ['roll', 'events'],
};
const LIFETIMES = ['month', 'year', 'unlimited'] as const;
const LIFETIME_DAYS = { month: 30, year: 365 } as const;

const { factor } = defineProps<{ factor: SecondFactor }>();
const emit = defineEmits<{ close: []; made: [] }>();
const name = ref('');
const access = ref<AccessLevel>('readOnly');
const lifetime = ref<(typeof LIFETIMES)[number]>('year');
const credentials = reactive({ password: '', code: '' });
const token = ref('');

// The expiry is counted from a fixed time, so that a retry sends the same request.
const openedAt = serviceNow();

const [create, { sending, problem, wrong, key }] = useAction(async () => {
  const scopes = SCOPES[access.value];
  const settings = {
    name: name.value,
    read_only: access.value === 'readOnly',
    ...(scopes && { scopes }),
    ...(lifetime.value !== 'unlimited' && {
      expires_at: new Date(openedAt + LIFETIME_DAYS[lifetime.value] * DAY).toISOString(),
    }),
  };
  const body = { ...settings, password: credentials.password, ...(factor !== 'none' && { code: credentials.code }) };

  token.value = (await api.POST('/api/v1/me/tokens', { params: { header: key(settings) }, body })).token;
  emit('made');
});

const TEXTS = {
  heading: bilingual('生成程序令牌', 'Create an API token'),
  warning: bilingual(
    '拿到令牌的人不用验证码就能使用您的账号。别人向您要令牌，请不要给。',
    'Anyone with this token can use your account without a code. Never give it to someone who asks for it.',
  ),
  name: bilingual('给哪个程序用', 'Application name'),
  access: bilingual('权限', 'Access'),
  accessHint: bilingual(
    '给物业公司的，请选名册或事件。只有全部权限的令牌能打印、导出或代替密码。',
    'For a property company, choose roll or events. Only full access can print, export or replace a password.',
  ),
  lifetime: bilingual('有效期', 'Expiry'),
  create: bilingual('生成', 'Create'),
  once: bilingual(
    '令牌只显示这一次。请现在复制，填到程序里。',
    'The token is shown only once. Copy it now, and send it as a bearer token.',
  ),
  token: bilingual('程序令牌', 'Token'),
  copy: bilingual('复制令牌', 'Copy the token'),
};
</script>

<template>
  <DialogFrame :heading="t(TEXTS.heading)" @close="$emit('close')">
    <template v-if="token">
      <div class="field">
        <p class="panel warn">{{ t(TEXTS.once) }}</p>
        <textarea :value="token" rows="2" readonly :aria-label="t(TEXTS.token)" />
      </div>
      <div class="actions">
        <CopyButton class="button main" :text="token">{{ t(TEXTS.copy) }}</CopyButton>
        <button type="button" class="button" @click="$emit('close')">{{ t(DESK_TEXTS.close) }}</button>
      </div>
    </template>
    <form v-else @submit.prevent="create">
      <p class="panel warn">{{ t(TEXTS.warning) }}</p>
      <TextField v-model="name" :label="t(TEXTS.name)" :most="40" :wrong="wrong['name']" />
      <ChoiceField
        v-model="access"
        :label="t(TEXTS.access)"
        :hint="t(TEXTS.accessHint)"
        :choices="ACCESS_LEVELS.map((value) => ({ value, name: t(TOKEN_WORDS[value]) }))"
      />
      <ChoiceField
        v-model="lifetime"
        :label="t(TEXTS.lifetime)"
        :choices="LIFETIMES.map((value) => ({ value, name: t(TOKEN_WORDS[value]) }))"
        :wrong="wrong['expires_at']"
      />
      <CredentialFields :model-value="credentials" :factor="factor" :problem="problem" :code-error="wrong['code']" />
      <FormActions :label="t(TEXTS.create)" :disabled="sending" @cancel="$emit('close')" />
    </form>
  </DialogFrame>
</template>
