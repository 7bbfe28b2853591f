<script setup lang="ts">
/**
 * Verifies an owner for a petition. If the community has no roll, it also asks for their phone number and floor area.
 */
import { computed, reactive, ref } from 'vue';
import { fetchJson } from '../../base/api.ts';
import { keepDraft } from '../../base/draft.ts';
import type { Form } from '../../base/form.ts';
import type { ClaimedIdentity, IdentityProof, FallbackOption } from '../../base/identity/identity.ts';
import IdentityForm from '../../base/identity/IdentityForm.vue';
import { useSession } from '../../base/identity/session.ts';
import TextField from '../../base/parts/TextField.vue';
import { t } from '../../i18n/index.ts';
import { communityId, path } from '../community.ts';
import { parseArea } from './parse-numbers.ts';
import { TEXTS } from './words.ts';

const { hasRoll, codePath, submit } = defineProps<{
  hasRoll: boolean;
  /** The endpoint that sends the code, relative to the community's API path. */
  codePath: 'petition-code' | `petitions/${string}/code`;
  label: string;
  /** Advice for an owner who receives no code at the phone number on the roll. */
  advice: string;
  submit: (proof: object, key: Form['key']) => Promise<void>;
}>();

// The session only prefills the flat and name. This form never sends the owner token.
const session = useSession(communityId);
const fields = reactive({ phone: '', area: '' });
const clearDraft = keepDraft(`${codePath}.stated`, fields);
// The other fallback options involve the committee, which must not learn of a petition. A petition uses the phone
// numbers that were on the roll when it began.
const ways: readonly FallbackOption[] = hasRoll ? [codePath === 'petition-code' ? 'phone' : 'later_phone'] : [];
const showsErrors = ref(false);
const area = computed(() => parseArea(fields.area));
const toOwner = ({ unit, name }: ClaimedIdentity): object => ({
  unit,
  name,
  ...(hasRoll ? {} : { phone: fields.phone.trim(), area: area.value }),
});

function validate(): boolean {
  showsErrors.value = true;
  return hasRoll || area.value !== undefined;
}

function sendCode(claim: ClaimedIdentity, key: Form['key']) {
  const body = toOwner(claim);
  return fetchJson(path(codePath), { body, headers: key(body) });
}

async function submitCode(proof: IdentityProof, key: Form['key']): Promise<void> {
  await submit({ owner: toOwner(proof), challenge: proof.challenge, code: proof.code }, key);
  clearDraft();
}
</script>

<template>
  <IdentityForm
    v-if="!session.isLoading"
    :community="communityId"
    :draft="codePath"
    :label="label"
    :send-code="sendCode"
    :submit="submitCode"
    :check="validate"
    :ways="ways"
    :phone="hasRoll ? undefined : fields.phone"
  >
    <template #default="{ wrong }">
      <slot />
      <template v-if="!hasRoll">
        <TextField v-model="fields.phone" type="tel" :label="t(TEXTS.phone)" :wrong="wrong['phone']" />
        <TextField
          v-model="fields.area"
          :label="t(TEXTS.area)"
          :hint="t(TEXTS.areaHint)"
          :most="20"
          :wrong="showsErrors && area === undefined ? t(TEXTS.invalidArea) : wrong['area']"
        />
      </template>
    </template>
    <template #after><slot name="after" /></template>
    <template #alternative><slot name="alternative" /></template>
    <template #outage>{{ t(TEXTS.outage) }}</template>
    <template #no-code><p class="small">{{ hasRoll ? advice : t(TEXTS.codeLimits) }}</p></template>
  </IdentityForm>
</template>
