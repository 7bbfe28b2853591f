<script setup lang="ts">
/** Lists an initiator's petitions. A browser that did not open them asks for an SMS code or a check first. */
import { computed, reactive, ref } from 'vue';
import { fetchJson } from '../../base/api.ts';
import { keepDraft } from '../../base/draft.ts';
import { useForm, type Form } from '../../base/form.ts';
import type { IdentityProof } from '../../base/identity/identity.ts';
import IdentityForm from '../../base/identity/IdentityForm.vue';
import { useSession } from '../../base/identity/session.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import { useQuery } from '../../base/query.ts';
import { hasPublicAddress, hasSms } from '../../base/service.ts';
import { t } from '../../i18n/index.ts';
import { communityId, path } from '../community.ts';
import CheckedInitiator from './CheckedInitiator.vue';
import { fetchAsInitiator, initiatorPass, signInitiatorOut } from './passes.ts';
import PetitionLink from './PetitionLink.vue';
import { TEXTS } from './words.ts';

const myPetitions = useQuery(async () => ({
  page: await fetchAsInitiator((options) => fetchJson(path('initiator/petitions'), options)),
}));
const fields = reactive({ phone: '', signsOutOthers: false });
keepDraft('initiator.phone', fields);
const phone = computed(() => fields.phone.trim());
const prefersCheck = ref(false);
const { problem, send } = useForm();

function sendCode(_: unknown, key: Form['key']) {
  const body = { phone: phone.value };
  return fetchJson(path('initiator/code'), { body, headers: key(body) });
}

async function submitCode({ challenge, code }: IdentityProof, key: Form['key']): Promise<void> {
  const body = { phone: phone.value, challenge, code, sign_out_others: fields.signsOutOthers };
  initiatorPass.value = (await fetchJson(path('initiator/pass'), { body, headers: key(body) })).secret;
  await myPetitions.again();
  fields.phone = '';
  fields.signsOutOthers = false;
}

async function submitCheck(headers: Record<string, string>): Promise<void> {
  const { pass } = await fetchJson(path('initiator/resume'), { headers, fresh: true });
  // Without a pass, the check has expired, so the owner is asked for another.
  if (!pass) return useSession(communityId).renew();

  initiatorPass.value = pass.secret;
  await myPetitions.again();
}

async function signOut(): Promise<void> {
  await signInitiatorOut();
  await myPetitions.again();
}
</script>

<template>
  <AskedPart v-slot="{ value: { page } }" :asked="myPetitions">
    <template v-if="page">
      <h1 tabindex="-1">{{ t(TEXTS.myPetitions) }}</h1>
      <p v-if="page.items.length === 0" class="card">{{ t(TEXTS.noneOpened) }}</p>
      <div v-else class="card lines">
        <PetitionLink v-for="petition in page.items" :key="petition.id" :petition="petition" />
      </div>
      <FormProblem :problem="problem" />
      <button type="button" class="quiet" @click="send(signOut)">{{ t(TEXTS.signOut) }}</button>
    </template>
    <CheckedInitiator
      v-else-if="prefersCheck"
      :heading="TEXTS.myPetitions"
      :label="TEXTS.goToNextStep"
      :submit="submitCheck"
    />
    <template v-else-if="!hasSms()">
      <h1 tabindex="-1">{{ t(TEXTS.myPetitions) }}</h1>
      <p class="card">{{ t(TEXTS.onlyThisPhone) }}</p>
      <button v-if="hasPublicAddress()" type="button" class="button" @click="prefersCheck = true">
        {{ t(TEXTS.startedHere) }}
      </button>
    </template>
    <IdentityForm
      v-else
      :community="communityId"
      draft="initiator"
      is-phone-only
      :heading="TEXTS.myPetitions"
      :phone="phone"
      :ways="[]"
      :send-code="sendCode"
      :submit="submitCode"
    >
      <template #default="{ wrong }">
        <TextField
          v-model="fields.phone"
          type="tel"
          :label="t(TEXTS.phone)"
          :hint="t(TEXTS.phoneHint)"
          :wrong="wrong['phone']"
        />
        <label class="choice">
          <input v-model="fields.signsOutOthers" type="checkbox" />
          <span>{{ t(TEXTS.signOutOthers) }}</span>
        </label>
      </template>
      <template v-if="hasPublicAddress()" #alternative>
        <button type="button" class="quiet" @click="prefersCheck = true">{{ t(TEXTS.startedHere) }}</button>
      </template>
      <template #outage>{{ t(TEXTS.outage) }}</template>
      <template #no-code><p class="small">{{ t(TEXTS.noCodeForInitiator) }}</p></template>
    </IdentityForm>
  </AskedPart>
</template>
