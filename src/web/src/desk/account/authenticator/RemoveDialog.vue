<script setup lang="ts">
/** Removes the account's authenticator app. */
import { ref } from 'vue';
import { useForm } from '../../../base/form.ts';
import { t } from '../../../i18n/index.ts';
import { api } from '../../client.ts';
import DialogFrame from '../../parts/DialogFrame.vue';
import { DESK_TEXTS } from '../../words.ts';
import CredentialFields from '../CredentialFields.vue';
import { TEXTS } from './words.ts';

const emit = defineEmits<{ close: [] }>();

const password = ref('');
const code = ref('');
const { sending, problem, wrong, key, send } = useForm();

const remove = (): Promise<void> =>
  send(async () => {
    const body = { password: password.value, code: code.value };
    await api.POST('/api/v1/me/authenticator/remove', { params: { header: key(body.code) }, body });
    emit('close');
  });
</script>

<template>
  <DialogFrame :heading="t(TEXTS.remove)" @close="$emit('close')">
    <form @submit.prevent="remove">
      <p>{{ t(TEXTS.removeEffect) }}</p>
      <CredentialFields
        v-model:password="password"
        v-model:code="code"
        factor="app"
        :problem="problem"
        :code-error="wrong['code']"
      />
      <div class="actions">
        <button type="submit" class="button main" :disabled="sending">{{ t(TEXTS.confirm) }}</button>
        <button type="button" class="button" @click="$emit('close')">{{ t(DESK_TEXTS.cancel) }}</button>
      </div>
    </form>
  </DialogFrame>
</template>
