<script setup lang="ts">
/** Removes the account's authenticator app. */
import { ref } from 'vue';
import type { Form } from '../../../base/form.ts';
import { t } from '../../../i18n/index.ts';
import { api } from '../../client.ts';
import FormDialog from '../../parts/FormDialog.vue';
import CredentialFields from '../CredentialFields.vue';
import { TEXTS } from './words.ts';

defineEmits<{ close: [] }>();

const password = ref('');
const code = ref('');

function remove(key: Form['key']): Promise<unknown> {
  const body = { password: password.value, code: code.value };
  return api.POST('/api/v1/me/authenticator/remove', { params: { header: key(body.code) }, body });
}
</script>

<template>
  <FormDialog
    v-slot="{ wrong, problem }"
    :heading="t(TEXTS.remove)"
    :button="t(TEXTS.confirm)"
    custom-problem
    :submit="remove"
    @close="$emit('close')"
    @done="$emit('close')"
  >
    <p>{{ t(TEXTS.removeEffect) }}</p>
    <CredentialFields
      v-model:password="password"
      v-model:code="code"
      factor="app"
      :problem="problem"
      :code-error="wrong['code']"
    />
  </FormDialog>
</template>
