<script setup lang="ts">
/** Shows its slot to an owner who has entered a code. The tab keeps the pass that the code bought, so that one code serves a whole visit. */
import { ref } from 'vue';
import { fetchJson } from '../../base/api.ts';
import type { Form } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import { path } from '../estate.ts';
import { UPDATE_PHONE, type Claim, type Proof } from '../parts/owner.ts';
import OwnerForm from '../parts/OwnerForm.vue';
import { forgetOwner, recallOwner, rememberOwner } from './owner.ts';
import { T } from './words.ts';

const emit = defineEmits<{ otherOwner: [] }>();
defineSlots<{
  /** `leave` drops the pass: it has expired, or somebody else takes the phone. */
  default(given: { pass: string; leave: (reason: 'expired' | 'other_owner') => void }): unknown;
}>();

const pass = ref(recallOwner().pass);
const hasExpired = ref(false);

const post = <Route extends string>(route: Route, body: Claim, key: Form['key']) => fetchJson(path(`owner/${route}`), { body, headers: key(body) });
const sendCode = (claim: Claim, key: Form['key']) => post('code', claim, key);
const resendCode = (claim: Claim, key: Form['key']) => post('code/again', claim, key);

async function fetchPass(proof: Proof, key: Form['key']): Promise<void> {
  pass.value = (await post('pass', proof, key)).secret;
  rememberOwner(pass.value, proof);
}

function leave(reason: 'expired' | 'other_owner'): void {
  forgetOwner();
  pass.value = '';
  hasExpired.value = reason === 'expired';
  if (reason === 'other_owner') emit('otherOwner');
}
</script>

<template>
  <slot v-if="pass" :pass="pass" :leave="leave" />
  <OwnerForm v-else draft="owner" :label="say(T.next)" :send-code="sendCode" :resend-code="resendCode" :submit="fetchPass">
    <p v-if="hasExpired" class="panel warn" role="status">{{ say(T.expired) }}</p>
    <template #no-code><p>{{ say(T.otherWays) }}</p><p>{{ say(UPDATE_PHONE) }}</p></template>
  </OwnerForm>
</template>
