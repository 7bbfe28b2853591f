<script setup lang="ts">
/** Removes the account's authenticator app. */
import { reactive } from 'vue';
import type { Form } from '../../../base/form.ts';
import { t } from '../../../i18n/index.ts';
import { api } from '../../client.ts';
import FormDialog from '../../parts/FormDialog.vue';
import CredentialFields from '../CredentialFields.vue';
import { TEXTS } from './words.ts';

const credentials = reactive({ password: '', code: '' });

const remove = (key: Form['key']): Promise<unknown> =>
  api.POST('/api/v1/me/authenticator/remove', { params: { header: key(credentials.code) }, body: credentials });
</script>

<template>
  <FormDialog
    v-slot="{ wrong, problem }"
    :heading="t(TEXTS.remove)"
    :button="t(TEXTS.confirm)"
    custom-problem
    :submit="remove"
  >
    <p>{{ t(TEXTS.removeEffect) }}</p>
    <CredentialFields :model-value="credentials" factor="app" :problem="problem" :code-error="wrong['code']" />
  </FormDialog>
</template>
