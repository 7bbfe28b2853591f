<script setup lang="ts">
/**
 * Lets the initiator enter one signature after another. It does not list earlier signers, because the phone is handed
 * to neighbours.
 */
import { computed, nextTick, reactive, ref, shallowRef, useTemplateRef, watch } from 'vue';
import { keepDraft } from '../../base/draft.ts';
import { room } from '../../base/figures.ts';
import { useForm } from '../../base/form.ts';
import FlatField from '../../base/identity/FlatField.vue';
import { findFlatError, toAddress } from '../../base/identity/identity.ts';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import { toChoices } from '../../base/parts/choices.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import PrivacyNote from '../../base/parts/PrivacyNote.vue';
import TextField from '../../base/parts/TextField.vue';
import type { Petition } from '../../base/petition.ts';
import SignaturePad from '../../doors/SignaturePad.vue';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { linkTo } from '../../public/place.ts';
import { communityId } from '../community.ts';
import { lastDelivery, sendOrQueue } from './outbox.ts';
import { initiatorPass } from './passes.ts';
import ReadersNote from './ReadersNote.vue';
import { parseArea } from './parse-numbers.ts';
import { describeEntered, describeFailure, describeQueued, TEXTS } from './words.ts';

const { petition } = defineProps<{ petition: Petition }>();
const emit = defineEmits<{ outdated: [] }>();
watch(initiatorPass, () => emit('outdated'));

const channel = ref<'paper' | 'door' | ''>('');
const fields = reactive({ unit: toAddress(), name: '', area: '', signature: '' });
const clearDraft = keepDraft(`petition.${petition.id}.entry`, fields);
const { sending, problem, wrong, send } = useForm();
const isMissing = reactive({ area: false, signature: false });
const statusMessage = shallowRef<Bilingual>();
/** Whether the last signature is queued on the phone. If so, its status message is cleared once the queue is sent. */
const isQueued = ref(false);
watch(lastDelivery, () => {
  if (isQueued.value) statusMessage.value = undefined;
});
const form = useTemplateRef<HTMLElement>('form');
const status = useTemplateRef<HTMLElement>('status');
/**
 * The flat and name last submitted. An error message repeats them, because the fields have scrolled out of view by
 * then.
 */
const lastSigner = shallowRef(bilingual('', ''));
const hasUnsavedInput = computed(() =>
  [fields.unit.room, fields.name, fields.area, fields.signature].some((value) => value.trim() !== ''),
);
const asksToDiscard = ref(false);
watch(fields, () => (asksToDiscard.value = false));

async function submitSignature(): Promise<void> {
  statusMessage.value = undefined;
  asksToDiscard.value = false;

  const area = petition.has_roll ? undefined : parseArea(fields.area);
  isMissing.area = !petition.has_roll && area === undefined;
  isMissing.signature = channel.value === 'door' && !fields.signature;
  if (isMissing.area || isMissing.signature) {
    // Scroll to the missing field: the button is always visible, but the field often is not.
    await nextTick();
    form.value?.querySelector('.field.wrong, .pad')?.scrollIntoView({ block: 'center' });
    return;
  }

  const unit = { ...fields.unit };
  const name = fields.name.trim();
  const body = { unit, name, area, signature: channel.value === 'door' ? fields.signature : undefined };
  lastSigner.value = bilingual(`${room(unit).zh} ${name}`, `${name}, ${room(unit).en}`);

  const result = await sendOrQueue(petition.id, body);
  isQueued.value = !result;
  statusMessage.value = result ? describeEntered(lastSigner.value, result.is_new) : describeQueued(lastSigner.value);

  // Keep building and stairwell when going from door to door. Clear them for a paper sheet, whose rows can be in any
  // order.
  Object.assign(fields, {
    unit: toAddress(channel.value === 'paper' ? {} : { ...unit, room: '' }),
    name: '',
    area: '',
    signature: '',
  });

  await nextTick();
  status.value?.focus();
}

function confirmLeaving(event: Event): void {
  if (!hasUnsavedInput.value || asksToDiscard.value) return clearDraft();
  event.preventDefault();
  asksToDiscard.value = true;
}
</script>

<template>
  <form ref="form" class="task petition-entry" @submit.prevent="send(submitSignature)">
    <p v-if="statusMessage" ref="status" class="panel" :class="isQueued ? 'warn' : 'good'" role="status" tabindex="-1">
      {{ t(statusMessage) }}
    </p>
    <ChoiceField
      v-model="channel"
      :label="t(TEXTS.signingMethod)"
      :choices="toChoices({ paper: TEXTS.onPaper, door: TEXTS.onScreen })"
    />
    <FlatField v-model="fields.unit" :community="communityId" :wrong="findFlatError(wrong)" />
    <TextField v-model="fields.name" :label="t(TEXTS.name)" :most="60" :wrong="wrong['name']" />
    <TextField
      v-if="!petition.has_roll"
      v-model="fields.area"
      :label="t(TEXTS.area)"
      :hint="t(TEXTS.areaHint)"
      :most="20"
      :wrong="isMissing.area ? t(TEXTS.invalidArea) : wrong['area']"
    />
    <template v-if="channel === 'door'">
      <p v-if="petition.text" class="card text" lang="zh-CN">{{ petition.text }}</p>
      <ReadersNote />
      <SignaturePad v-model="fields.signature" />
      <p v-if="isMissing.signature" class="panel bad" role="alert">{{ t(TEXTS.signatureMissing) }}</p>
    </template>
    <p v-else class="small">{{ t(TEXTS.keepPaper) }}</p>
    <p v-if="petition.tells_owner" class="small">{{ t(TEXTS.ownerIsTold) }}</p>
    <PrivacyNote />
    <p v-if="problem && problem.fields.length === 0" class="panel bad" role="alert" tabindex="-1">
      <b>{{ t(describeFailure(lastSigner)) }}</b>
      <br />{{ problem.message }}
    </p>
    <FormProblem v-else :problem="problem" />
    <div class="foot two petition-foot">
      <p v-if="asksToDiscard" class="panel warn" role="alert">{{ t(TEXTS.notEntered) }}</p>
      <a class="button" :href="linkTo('petitions', petition.id)" @click="confirmLeaving">
        {{ t(asksToDiscard ? TEXTS.discardSignature : TEXTS.done) }}
      </a>
      <button type="submit" class="button main" :disabled="sending">{{ t(TEXTS.recordSignature) }}</button>
    </div>
  </form>
</template>
