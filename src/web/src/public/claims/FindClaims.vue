<script setup lang="ts">
/** Finds the registrations submitted with a phone number, after verifying the number by SMS. */
import { reactive, shallowRef } from 'vue';
import { keepDraft } from '../../base/draft.ts';
import type { Form } from '../../base/form.ts';
import type { IdentityProof } from '../../base/identity/identity.ts';
import IdentityForm from '../../base/identity/IdentityForm.vue';
import GoRow from '../../base/parts/GoRow.vue';
import TextField from '../../base/parts/TextField.vue';
import type { Schema } from '../../base/query.ts';
import { hasSms } from '../../base/service.ts';
import { t } from '../../i18n/index.ts';
import FindKept from '../parts/FindKept.vue';
import type { Kept } from '../parts/kept.ts';
import SavedReceipts from '../parts/SavedReceipts.vue';
import { requestCode, requestPass } from './claims.ts';
import FocusedHeading from '../parts/FocusedHeading.vue';
import { toCardRow } from './thing.ts';
import { CLAIM_STATES, W as TEXTS } from './words.ts';

const { community } = defineProps<{ community: string }>();
const emit = defineEmits<{ found: [kept: Kept, isPass?: true] }>();

const fields = reactive({ phone: '' });
keepDraft('claim.find', fields);
const pass = shallowRef<Schema<'ClaimantPass'>>();

const sendCode = (_: unknown, key: Form['key']) => requestCode(community, fields.phone, key);

async function submit({ challenge, code }: IdentityProof, key: Form['key']): Promise<void> {
  pass.value = await requestPass(community, { phone: fields.phone, challenge, code }, key);
  const [only, ...others] = pass.value.claims;
  if (only && others.length === 0) emit('found', { number: only.number, secret: pass.value.secret }, true);
}
</script>

<template>
  <template v-if="pass">
    <FocusedHeading>{{ t(TEXTS.findHeading) }}</FocusedHeading>
    <p v-if="pass.claims.length === 0" class="panel">{{ t(TEXTS.findNone) }}</p>
    <div v-else class="card lines">
      <GoRow
        v-for="claim in pass.claims"
        :key="claim.number"
        :label="toCardRow(claim).title"
        @click="emit('found', { number: claim.number, secret: pass.secret }, true)"
      >
        <span class="soft small">{{ t(CLAIM_STATES[claim.state]) }}</span>
      </GoRow>
    </div>
  </template>
  <template v-else-if="!hasSms()">
    <FocusedHeading>{{ t(TEXTS.findHeading) }}</FocusedHeading>
    <SavedReceipts :scope="community" @found="emit('found', $event)" />
    <p class="card">{{ t(TEXTS.findByReceipt) }}</p>
    <FindKept @found="emit('found', $event)" />
  </template>
  <IdentityForm
    v-else
    draft="claim.find.code"
    is-phone-only
    :community="community"
    :heading="TEXTS.findHeading"
    :phone="fields.phone"
    :ways="['call']"
    :send-code="sendCode"
    :submit="submit"
  >
    <template #default="{ wrong }">
      <TextField v-model="fields.phone" :label="t(TEXTS.findPhone)" type="tel" :wrong="wrong['phone']" />
    </template>
    <template #after>
      <SavedReceipts :scope="community" @found="emit('found', $event)" />
      <FindKept @found="emit('found', $event)" />
    </template>
    <template #no-code><p class="small">{{ t(TEXTS.findNoCode) }}</p></template>
  </IdentityForm>
</template>
