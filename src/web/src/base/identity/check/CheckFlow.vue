<script setup lang="ts">
/** The owner's side of an in-person check: the form, the code for the witness, and the result. */
import { reactive, ref, shallowRef } from 'vue';
import { t, type Bilingual } from '../../../i18n/index.ts';
import { keepDraft } from '../../draft.ts';
import AskedPart from '../../parts/AskedPart.vue';
import { useQuery, type Schema } from '../../query.ts';
import '../identity.css';
import type { SignedInOwner } from '../session.ts';
import './check.css';
import CheckCode from './CheckCode.vue';
import CheckForm from './CheckForm.vue';
import CheckResult from './CheckResult.vue';
import { loadOffer } from './offer.ts';
import { findHindrance } from './state.ts';
import { TEXTS } from './words.ts';

const { community } = defineProps<{
  community: string;
  /** Whether the owner wants to do something that needs a check from the past hour. */
  isForAction?: boolean;
  /** The label of the last button. */
  doneLabel?: Bilingual | undefined;
  /** Overrides the Back button on the first screen. */
  back?: (() => void) | undefined;
}>();
defineEmits<{ done: [] }>();
defineSlots<{ default?(): unknown }>();

const offerQuery = useQuery(() => loadOffer(community));
const request = reactive({ serial: '', secret: '' });
keepDraft('owner.check', request);
const hasRequestEnded = ref(false);
const verifiedOwner = shallowRef<SignedInOwner>();

function showCode({ serial, secret }: Schema<'CheckRequest'>): void {
  Object.assign(request, { serial, secret });
  hasRequestEnded.value = false;
}

function dropRequest(): void {
  Object.assign(request, { serial: '', secret: '' });
}

function askAgain(): void {
  dropRequest();
  hasRequestEnded.value = true;
}

function showResult(owner: SignedInOwner): void {
  dropRequest();
  verifiedOwner.value = owner;
}
</script>

<template>
  <AskedPart v-slot="{ value: offer }" :asked="offerQuery">
    <CheckResult v-if="verifiedOwner" :owner="verifiedOwner">
      <button type="button" class="button main" @click="$emit('done')">
        {{ t(doneLabel && !findHindrance(verifiedOwner.check) ? doneLabel : TEXTS.goOn) }}
      </button>
    </CheckResult>
    <CheckCode
      v-else-if="request.secret"
      :community="community"
      :offer="offer"
      :serial="request.serial"
      :secret="request.secret"
      :is-for-action="isForAction"
      @back="dropRequest"
      @ended="askAgain"
      @confirmed="showResult"
    />
    <CheckForm
      v-else
      :community="community"
      :offer="offer"
      :back="back"
      :is-for-action="isForAction"
      @requested="showCode"
    >
      <p v-if="hasRequestEnded" class="panel warn small" role="status">{{ t(TEXTS.requestEnded) }}</p>
      <slot v-else />
    </CheckForm>
  </AskedPart>
</template>
