<script setup lang="ts">
/** Lets an owner sign a petition, view their signature or withdraw it. */
import { Check } from 'lucide';
import { computed } from 'vue';
import { fetchJson, Refused } from '../../base/api.ts';
import { area, moment, room, short } from '../../base/figures.ts';
import { useForm, type Form } from '../../base/form.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import { CHANNEL_LABELS, STATES, TITLES, type Petition } from '../../base/petition.ts';
import { useQuery } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { linkTo } from '../../public/place.ts';
import { path } from '../community.ts';
import type { ReceiptLine } from '../receipts/receipt.ts';
import ReceiptPart from '../receipts/ReceiptPart.vue';
import { withPass, useStoredPass } from './passes.ts';
import PetitionerForm from './PetitionerForm.vue';
import ReadersNote from './ReadersNote.vue';
import { TEXTS } from './words.ts';

const { petition, signsAtOnce } = defineProps<{
  petition: Petition;
  communityName: string;
  /** Whether entering the SMS code also signs the petition. */
  signsAtOnce: boolean;
}>();
const emit = defineEmits<{
  /** The petition has ended since it was loaded. */
  outdated: [];
}>();

const route = `petitions/${petition.id}` as const;
const pass = useStoredPass(petition.id);
const mySignature = useQuery(async () =>
  pass.value ? withPass(pass, (options) => fetchJson(path(`${route}/signature`), options)) : undefined,
);
const { sending, problem, send } = useForm();

const maySign = computed(
  () => petition.state === 'open' && !mySignature.value?.signed && !mySignature.value?.signed_for_other_flat,
);
const isShown = ({ is_withdrawal }: ReceiptLine): boolean =>
  is_withdrawal !== Boolean(mySignature.value?.signed || mySignature.value?.signed_for_other_flat);

const changeSignature = (method: 'PUT' | 'DELETE'): Promise<void> =>
  send(async () => {
    try {
      mySignature.value = await withPass(pass, (options) =>
        fetchJson(path(`${route}/signature`), { ...options, method }),
      );
    } catch (reason) {
      if (reason instanceof Refused && reason.code === 'petition_ended') emit('outdated');
      // Reload instead of failing. The card then shows which flat this number has signed for.
      if (!(reason instanceof Refused && reason.code === 'phone_has_signed')) throw reason;
      await mySignature.again();
    }
  });

async function submitCode(body: object, key: Form['key']): Promise<void> {
  const { secret } = await fetchJson(path(`${route}/pass`), { body, headers: key(body) });
  mySignature.value = undefined;
  mySignature.problem = undefined;
  problem.value = undefined;
  pass.value = secret;

  if (signsAtOnce) await changeSignature('PUT');
  if (!mySignature.value) await mySignature.again();

  scrollTo(0, 0);
  document.querySelector<HTMLElement>('main h1')?.focus();
}
</script>

<template>
  <template v-if="pass">
    <p v-if="petition.state !== 'open'" class="petition-state">
      <span class="tag">{{ t(STATES[petition.state]) }}</span>
    </p>
    <h1 tabindex="-1" class="petition-title">{{ t(TITLES[petition.kind]) }}</h1>
    <slot />
    <ReadersNote is-brief />
  </template>
  <PetitionerForm
    v-if="!pass"
    :has-roll="petition.has_roll"
    :code-path="`${route}/code`"
    :label="t(signsAtOnce ? TEXTS.signNow : TEXTS.viewPetition)"
    :advice="t(TEXTS.noCodeToSign)"
    :submit="submitCode"
  >
    <p class="petition-state"><b>{{ t(TITLES[petition.kind]) }}</b></p>
    <ReadersNote is-brief />
    <p v-if="(problem ?? mySignature.problem)?.status === 401" class="panel warn" role="status">
      {{ t(TEXTS.passExpired) }}
    </p>
  </PetitionerForm>
  <AskedPart v-else v-slot="{ value }" :asked="mySignature">
    <section v-if="value?.signed_for_other_flat" class="card" role="status">
      <h2>{{ t(TEXTS.phoneSignedOther) }}</h2>
      <p><b>{{ value.line?.units.map((unit) => t(room(unit))).join(' · ') }}</b></p>
      <template v-if="petition.state === 'open'">
        <p>{{ t(TEXTS.signOnPaper) }}</p>
        <button type="button" class="quiet" :disabled="sending" @click="changeSignature('DELETE')">
          {{ t(TEXTS.withdrawOther) }}
        </button>
      </template>
    </section>
    <section v-else-if="value" class="card" role="status">
      <h2 v-if="value.signed" class="is-good"><AppIcon :icon="Check" /> {{ t(TEXTS.signatureRecorded) }}</h2>
      <h2 v-else-if="petition.has_roll">{{ t(value.line ? TEXTS.signatureWithdrawn : TEXTS.notSigned) }}</h2>
      <h2 v-else>{{ t(value.line ? TEXTS.phoneWithdrawn : TEXTS.phoneNotSigned) }}</h2>
      <p v-if="!petition.has_roll && !value.signed" class="small">{{ t(TEXTS.paperSignatureNote) }}</p>
      <template v-if="value.line">
        <p>
          <b>{{ value.line.units.map((unit) => t(room(unit))).join(' · ') }}</b>
          {{ ' ' }}
          <span class="soft keep">{{ t(area(value.line.area)) }}</span>
        </p>
        <p class="small soft">
          {{ t(short(moment(value.line.at))) }}<template v-if="value.signed"> · {{ t(CHANNEL_LABELS[value.line.way]) }}</template>
        </p>
        <p v-if="value.signed && value.line.way !== 'phone'" class="small">{{ t(TEXTS.enteredByInitiator) }}</p>
      </template>
      <template v-if="value.signed && petition.state === 'open'">
        <p class="small">{{ t(TEXTS.mayWithdraw) }}</p>
        <button type="button" class="button" :disabled="sending" @click="changeSignature('DELETE')">
          {{ t(TEXTS.withdrawSignature) }}
        </button>
      </template>
      <button
        v-else-if="maySign && value.receipt"
        type="button"
        class="button"
        :disabled="sending"
        @click="changeSignature('PUT')"
      >
        {{ t(TEXTS.signNow) }}
      </button>
    </section>
    <FormProblem :problem="problem" />
    <p><button type="button" class="quiet" @click="pass = ''">{{ t(TEXTS.otherOwner) }}</button></p>
    <template v-if="value?.receipt">
      <p class="small">{{ t(TEXTS.receiptIsPrivate) }}</p>
      <ReceiptPart
        :key="value.receipt.number"
        :receipts="[value.receipt]"
        :list="petition.id"
        :title="t(TITLES[petition.kind])"
        :community-name="communityName"
        :kind="TEXTS.petitions"
        :is-shown="isShown"
      >
        <a class="button" :href="linkTo('petitions', petition.id)">
          {{ t(value.signed ? TEXTS.done : TEXTS.backToPetition) }}
        </a>
      </ReceiptPart>
    </template>
    <div v-else class="foot">
      <button v-if="maySign" type="button" class="button main" :disabled="sending" @click="changeSignature('PUT')">
        {{ t(TEXTS.signNow) }}
      </button>
      <a v-else class="button main" :href="linkTo('petitions', petition.id)">
        {{ t(value?.signed ? TEXTS.done : TEXTS.backToPetition) }}
      </a>
    </div>
  </AskedPart>
</template>
