<script setup lang="ts">
/** Sets up an authenticator app, and then shows its recovery codes once. */
import { reactive, ref } from 'vue';
import CodeField from '../../../base/CodeField.vue';
import QrCode from '../../../base/QrCode.vue';
import { useQuery } from '../../../base/query.ts';
import { t } from '../../../i18n/index.ts';
import { useAction } from '../../action.ts';
import { api } from '../../client.ts';
import CopyButton from '../../parts/CopyButton.vue';
import DialogFrame from '../../parts/DialogFrame.vue';
import FormActions from '../../parts/FormActions.vue';
import type { SecondFactor } from '../codes.ts';
import CredentialFields from '../CredentialFields.vue';
import './authenticator.css';
import { generateKey, toKeyUri } from './key.ts';
import { TEXTS } from './words.ts';

const { factor } = defineProps<{ factor: SecondFactor }>();
defineEmits<{ close: [] }>();

const account = useQuery(() => api.GET('/api/v1/me'));
const appKey = generateKey();
const groupedKey = appKey.replace(/.{4}(?=.)/g, '$& ');
const appCode = ref('');
const credentials = reactive({ password: '', code: '' });
const recoveryCodes = ref('');
const [add, { sending, problem, wrong, key }] = useAction(async () => {
  const body = {
    key: appKey,
    app_code: appCode.value,
    password: credentials.password,
    ...(factor === 'sms' && { code: credentials.code }),
  };
  const added = await api.POST('/api/v1/me/authenticator', { params: { header: key(appKey) }, body });
  recoveryCodes.value = added.recovery_codes.join('\n');
});
</script>

<template>
  <DialogFrame :heading="t(TEXTS.add)" :stays="recoveryCodes !== ''" @close="$emit('close')">
    <template v-if="recoveryCodes">
      <div class="field">
        <p class="panel warn" role="status">{{ t(TEXTS.keepCodes) }}</p>
        <textarea :value="recoveryCodes" rows="8" readonly :aria-label="t(TEXTS.recoveryCodes)" />
      </div>
      <div class="actions">
        <button type="button" class="button main" @click="$emit('close')">{{ t(TEXTS.kept) }}</button>
        <CopyButton class="button" :text="recoveryCodes">{{ t(TEXTS.copy) }}</CopyButton>
      </div>
    </template>
    <form v-else class="authenticator-setup" @submit.prevent="add">
      <p>{{ t(TEXTS.scan) }}</p>
      <QrCode v-if="account.value" :text="toKeyUri(appKey, account.value.login)" :label="t(TEXTS.qrCode)" />
      <p>
        {{ t(TEXTS.typeKey) }}<br />
        <code>{{ groupedKey }}</code>
      </p>
      <CodeField v-model="appCode" :label="t(TEXTS.appCode)" :most="40" is-numeric is-one-time />
      <CredentialFields :model-value="credentials" :factor="factor" :problem="problem" :code-error="wrong['code']" />
      <FormActions :label="t(TEXTS.confirm)" :disabled="sending" @cancel="$emit('close')" />
    </form>
  </DialogFrame>
</template>
