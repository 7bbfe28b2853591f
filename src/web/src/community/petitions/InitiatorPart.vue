<script setup lang="ts">
/**
 * The initiator's tools: the link to share, the signers' names, and the buttons that hand in or abandon the petition.
 */
import { computed, shallowRef } from 'vue';
import { fetchJson } from '../../base/api.ts';
import { area, count, room } from '../../base/figures.ts';
import { useForm } from '../../base/form.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import { canHandIn, ENTERED_AGAIN, UNCHECKED, describeChannel, type PetitionDetails } from '../../base/petition.ts';
import QrCode from '../../base/QrCode.vue';
import { hasPublicAddress, hasSms } from '../../base/service.ts';
import CopyButton from '../../desk/parts/CopyButton.vue';
import { t, type Bilingual } from '../../i18n/index.ts';
import { linkTo } from '../../public/place.ts';
import { apiUrl, path } from '../community.ts';
import { petitionUrl } from './link.ts';
import { listQueued } from './outbox.ts';
import { withPass, initiatorPass, signInitiatorOut } from './passes.ts';
import { describeSupervisorAccess, TEXTS } from './words.ts';

/** An action that the initiator must confirm first. */
interface Action {
  readonly question: Bilingual;
  readonly button: Bilingual;
  readonly method: 'POST' | 'DELETE';
  readonly route: string;
  /** The signer's name, if the action removes a signature. */
  readonly subject?: string;
}
const HAND_IN: Action = {
  question: TEXTS.handInWarning,
  button: TEXTS.confirmHandIn,
  method: 'POST',
  route: 'hand-in',
};
const ABANDON: Action = {
  question: TEXTS.abandonWarning,
  button: TEXTS.confirmAbandon,
  method: 'POST',
  route: 'abandon',
};

const { details } = defineProps<{ details: PetitionDetails }>();
const emit = defineEmits<{ outdated: [] }>();
const { id } = details.petition;
const link = petitionUrl(id);
const isOpen = computed(() => details.petition.state === 'open');
const mayHandIn = computed(() => isOpen.value && canHandIn(details.petition));
const hasUnsent = computed(() => listQueued(id).length > 0);
const pendingAction = shallowRef<Action>();
const { sending, problem, send } = useForm();

const toRemoveAction = ({ id: signature, name }: PetitionDetails['signatures'][number]): Action => ({
  question: TEXTS.removeWarning,
  button: TEXTS.confirmRemove,
  method: 'DELETE',
  route: `signatures/${signature}`,
  subject: name,
});

function describeSignature(signature: PetitionDetails['signatures'][number]): string {
  const parts = [
    signature.area > 0 ? area(signature.area) : undefined,
    describeChannel(signature),
    signature.entered_again ? ENTERED_AGAIN : undefined,
    details.petition.has_roll ? undefined : UNCHECKED,
  ];
  return parts.flatMap((part) => (part ? [t(part)] : [])).join(' · ');
}

async function runAction({ method, route }: Action): Promise<void> {
  await send(async () => {
    await withPass(initiatorPass, (options) =>
      fetchJson(path(`initiator/petitions/${id}/${route}`), { ...options, method }),
    );
  });
  pendingAction.value = undefined;
  if (method === 'POST' && !problem.value) scrollTo(0, 0);
  emit('outdated');
}

async function signOut(): Promise<void> {
  await signInitiatorOut();
  emit('outdated');
}
</script>

<template>
  <section v-if="isOpen" class="card petition-actions">
    <h2>{{ t(TEXTS.shareHeading) }}</h2>
    <p class="small">{{ mayHandIn ? '' : t(TEXTS.tooFewSignatures) }} {{ hasSms() ? t(TEXTS.shareHint) : '' }}</p>
    <CopyButton
      class="button"
      :class="{ main: hasSms() && !details.petition.reached && details.signatures.length !== 1 }"
      :text="link"
    >
      {{ t(TEXTS.copyLink) }}
    </CopyButton>
    <QrCode v-if="hasSms() && hasPublicAddress()" :text="link" :label="t(TEXTS.qrCodeLabel)" />
    <a class="button" :href="apiUrl(`petitions/${id}/sheet`)" target="_blank" rel="noopener">
      {{ t(TEXTS.printSheet) }}
    </a>
    <a class="button" :href="`${linkTo('petitions', id)}/enter`">{{ t(TEXTS.enterSignatures) }}</a>
    <p class="small">{{ t(TEXTS.withoutSignal) }}</p>
  </section>
  <p v-if="isOpen && !details.has_supervisor" class="panel warn small">{{ t(TEXTS.noSupervisor) }}</p>
  <div v-if="isOpen && details.doubtful_withdrawals.length > 0" class="panel warn small">
    <p>{{ t(TEXTS.doubtfulWithdrawals) }}</p>
    <p v-for="({ unit, name }, position) in details.doubtful_withdrawals" :key="position">
      <b>{{ t(room(unit)) }} <span lang="zh-CN">{{ name }}</span></b>
    </p>
  </div>
  <FoldPart :title="t(TEXTS.signersHeading)" :hint="count(details.signatures.length)">
    <p v-if="details.petition.area_is_withheld" class="small soft">{{ t(TEXTS.onlyAsTyped) }}</p>
    <ul class="history petition-names">
      <li v-for="signature in details.signatures" :key="signature.id" class="row spread">
        <span>
          <b>
            {{ signature.units.map((unit) => t(room(unit))).join(' · ') }}
            <span lang="zh-CN">{{ signature.name }}</span>
          </b>
          <br />
          <span class="small soft">{{ describeSignature(signature) }}</span>
        </span>
        <button
          v-if="isOpen && signature.may_strike"
          type="button"
          class="quiet keep"
          @click="pendingAction = toRemoveAction(signature)"
        >
          {{ t(TEXTS.removeSignature) }}
        </button>
      </li>
    </ul>
    <p v-for="access in details.readers" :key="access.at" class="small">{{ t(describeSupervisorAccess(access)) }}</p>
    <p v-if="details.readers.length === 0" class="small soft">{{ t(TEXTS.namesNotRead) }}</p>
  </FoldPart>
  <p class="small">{{ t(TEXTS.initiatorNote) }}</p>
  <p class="row spread">
    <a class="quiet" :href="`${linkTo('petitions', id)}/own`">{{ t(TEXTS.viewMySignature) }}</a>
    <button v-if="isOpen" type="button" class="quiet" @click="pendingAction = ABANDON">
      {{ t(TEXTS.abandonPetition) }}
    </button>
  </p>
  <p><button type="button" class="quiet" @click="send(signOut)">{{ t(TEXTS.signOut) }}</button></p>
  <FormProblem :problem="problem" />
  <div v-if="pendingAction" class="foot two petition-foot">
    <p class="panel warn" role="alert">
      <b v-if="pendingAction.subject" lang="zh-CN">{{ pendingAction.subject }}</b>
      {{ t(pendingAction.question) }}
    </p>
    <button type="button" class="button" @click="pendingAction = undefined">{{ t(TEXTS.cancel) }}</button>
    <button
      type="button"
      class="button"
      :class="pendingAction === HAND_IN ? 'main' : 'danger'"
      :disabled="sending"
      @click="runAction(pendingAction)"
    >
      {{ t(pendingAction.button) }}
    </button>
  </div>
  <div v-else-if="mayHandIn && hasUnsent" class="foot"><p class="panel warn small">{{ t(TEXTS.sendFirst) }}</p></div>
  <div v-else-if="mayHandIn" class="foot">
    <button type="button" class="button" :class="{ main: details.petition.reached }" @click="pendingAction = HAND_IN">
      {{ t(TEXTS.handIn) }}
    </button>
  </div>
</template>
