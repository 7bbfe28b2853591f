<script setup lang="ts">
/** Lets an owner sign a petition, view their signature or withdraw it. */
import { Check } from 'lucide';
import { computed } from 'vue';
import { fetchJson, Refused } from '../../base/api.ts';
import { ask } from '../../base/asked.ts';
import { area, moment, room, short } from '../../base/figures.ts';
import { useForm, type Form } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import { CHANNEL_LABELS, STATES, TITLES, type Petition } from '../../base/petition.ts';
import { linkTo } from '../../public/place.ts';
import { path } from '../estate.ts';
import type { ReceiptLine } from '../receipts/receipt.ts';
import ReceiptPart from '../receipts/ReceiptPart.vue';
import { withPass, useStoredPass } from './passes.ts';
import PetitionerForm from './PetitionerForm.vue';
import ReadersNote from './ReadersNote.vue';
import { T } from './words.ts';

const { petition, signsAtOnce } = defineProps<{
  petition: Petition;
  estateName: string;
  /** Whether entering the SMS code also signs the petition. */
  signsAtOnce: boolean;
}>();
const emit = defineEmits<{
  /** The petition has ended since it was loaded. */
  outdated: [];
}>();

const route = `petitions/${petition.id}` as const;
const pass = useStoredPass(petition.id);
const mySignature = ask(async () =>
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
    <p v-if="petition.state !== 'open'" class="petition-state"
      ><span class="tag">{{ say(STATES[petition.state]) }}</span></p
    >
    <h1 tabindex="-1" class="petition-title">{{ say(TITLES[petition.kind]) }}</h1>
    <slot />
    <ReadersNote is-brief />
  </template>
  <PetitionerForm
    v-if="!pass"
    :has-roll="petition.has_roll"
    :code-path="`${route}/code`"
    :label="say(signsAtOnce ? T.signNow : T.viewPetition)"
    :advice="say(T.noCodeToSign)"
    :submit="submitCode"
  >
    <p class="petition-state"><b>{{ say(TITLES[petition.kind]) }}</b></p>
    <ReadersNote is-brief />
    <p v-if="(problem ?? mySignature.problem)?.status === 401" class="panel warn" role="status">{{
      say(T.passExpired)
    }}</p>
  </PetitionerForm>
  <AskedPart v-else v-slot="{ value }" :asked="mySignature">
    <section v-if="value?.signed_for_other_flat" class="card" role="status">
      <h2>{{ say(T.phoneSignedOther) }}</h2>
      <p><b>{{ value.line?.units.map((unit) => say(room(unit))).join(' · ') }}</b></p>
      <template v-if="petition.state === 'open'">
        <p>{{ say(T.signOnPaper) }}</p>
        <button type="button" class="quiet" :disabled="sending" @click="changeSignature('DELETE')">{{
          say(T.withdrawOther)
        }}</button>
      </template>
    </section>
    <section v-else-if="value" class="card" role="status">
      <h2 v-if="value.signed" class="is-good"><AppIcon :icon="Check" /> {{ say(T.signatureRecorded) }}</h2>
      <h2 v-else-if="petition.has_roll">{{ say(value.line ? T.signatureWithdrawn : T.notSigned) }}</h2>
      <h2 v-else>{{ say(value.line ? T.phoneWithdrawn : T.phoneNotSigned) }}</h2>
      <p v-if="!petition.has_roll && !value.signed" class="small">{{ say(T.paperSignatureNote) }}</p>
      <template v-if="value.line">
        <p
          ><b>{{ value.line.units.map((unit) => say(room(unit))).join(' · ') }}</b>{{ ' '
          }}<span class="soft keep">{{ say(area(value.line.area)) }}</span></p
        >
        <p class="small soft"
          >{{ say(short(moment(value.line.at)))
          }}<template v-if="value.signed"> · {{ say(CHANNEL_LABELS[value.line.way]) }}</template></p
        >
        <p v-if="value.signed && value.line.way !== 'phone'" class="small">{{ say(T.enteredByInitiator) }}</p>
      </template>
      <template v-if="value.signed && petition.state === 'open'">
        <p class="small">{{ say(T.mayWithdraw) }}</p>
        <button type="button" class="button" :disabled="sending" @click="changeSignature('DELETE')">{{
          say(T.withdrawSignature)
        }}</button>
      </template>
      <button
        v-else-if="maySign && value.receipt"
        type="button"
        class="button"
        :disabled="sending"
        @click="changeSignature('PUT')"
        >{{
          say(T.signNow)
        }}</button
      >
    </section>
    <FormProblem :problem="problem" />
    <p><button type="button" class="quiet" @click="pass = ''">{{ say(T.otherOwner) }}</button></p>
    <template v-if="value?.receipt">
      <p class="small">{{ say(T.receiptIsPrivate) }}</p>
      <ReceiptPart
        :key="value.receipt.number"
        :receipts="[value.receipt]"
        :list="petition.id"
        :title="say(TITLES[petition.kind])"
        :estate-name="estateName"
        :kind="T.petitions"
        :is-shown="isShown"
      >
        <a class="button" :href="linkTo('petitions', petition.id)">{{
          say(value.signed ? T.done : T.backToPetition)
        }}</a>
      </ReceiptPart>
    </template>
    <div v-else class="foot">
      <button v-if="maySign" type="button" class="button main" :disabled="sending" @click="changeSignature('PUT')">{{
        say(T.signNow)
      }}</button>
      <a v-else class="button main" :href="linkTo('petitions', petition.id)">{{
        say(value?.signed ? T.done : T.backToPetition)
      }}</a>
    </div>
  </AskedPart>
</template>
