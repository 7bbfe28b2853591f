<script setup lang="ts">
/**
 * Shows a person's nomination or the form to create one. It needs an owner token, or a link with a number and secret.
 */
import { computed, reactive, ref, watch } from 'vue';
import { keepDraft } from '../../base/draft.ts';
import type { ClaimedIdentity } from '../../base/identity/identity.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import OtherPolls from '../../base/parts/OtherPolls.vue';
import { useQuery } from '../../base/query.ts';
import { hasSms } from '../../base/service.ts';
import { t } from '../../i18n/index.ts';
import RoundLinks from '../parts/RoundLinks.vue';
import type { Poll } from '../poll.ts';
import { isUndecided, takesNominations } from '../states.ts';
import PhotoUpload from '../steps/PhotoUpload.vue';
import type { SentForm } from '../steps/sent.ts';
import EditForm from './EditForm.vue';
import NominationReceipt from './NominationReceipt.vue';
import OwnerForm from './OwnerForm.vue';
import OwnNomination from './OwnNomination.vue';
import { loadKept, loadOwn, uploadPortrait, type Nomination } from './requests.ts';
import { W as TEXTS } from './words.ts';

const { poll, secret, number, owner, mayAct } = defineProps<{
  poll: Poll;
  secret: string;
  /** The nomination's number, from a link. If omitted, `secret` is an owner token. */
  number?: string;
  /** The signed-in owner. */
  owner?: ClaimedIdentity;
  /** False if the owner is remembered but has not entered a code. */
  mayAct: boolean;
}>();
const emit = defineEmits<{
  /** The owner has to enter a code first. */
  act: [];
  expired: [];
  leave: [];
}>();
const sent = defineModel<SentForm | undefined>('sent', { required: true });

const query = useQuery(async () => ({ own: await (number ? loadKept({ number, secret }) : loadOwn(poll, secret)) }));
const own = computed(() => query.value?.own ?? undefined);
watch(
  () => query.problem?.code,
  (code) => code === 'owner_pass_ended' && emit('expired'),
);

const task = reactive({ standsAgain: false, isEditing: false, isInDoubt: false });
keepDraft(`task.nomination.${owner?.name ?? number ?? ''}`, task);
const isUnsaved = ref<boolean>(false);

const isRecommended = computed(() => own.value?.standing === 'awaits_consent');
const takesForm = computed(
  () => isRecommended.value || (takesNominations(poll) && (!own.value || task.standsAgain || task.isInDoubt)),
);

/** The receipt gives way to the status once there is a decision, unless the photo is still to be uploaded. */
const receipt = computed<SentForm | undefined>(() => {
  const form = sent.value;
  if (!form?.showsReceipt || form.number !== (number ?? own.value?.number) || !mayAct) return undefined;
  return form.unsentPhotos || (own.value?.standing ?? 'in_review') === 'in_review' ? form : undefined;
});

function showReceipt(nomination: Nomination, form: SentForm): void {
  query.value = { own: nomination };
  Object.assign(task, { standsAgain: false, isInDoubt: false });
  sent.value = form;
}

function updateReceipt(form: SentForm): void {
  sent.value = form;
  // An upload changes the nomination's photo and version.
  void query.again();
}

function startEditing(): void {
  task.isEditing = true;
  isUnsaved.value = false;
  // Otherwise the old receipt would return with the next review, and pass for a confirmation of this edit.
  if (sent.value) sent.value = { ...sent.value, showsReceipt: false };
}

function reportUnsaved(): void {
  task.isEditing = false;
  isUnsaved.value = true;
}

function finishEditing(form: SentForm): void {
  task.isEditing = false;
  sent.value = form;
}

const upload = (photo: Blob): Promise<unknown> => uploadPortrait({ number: sent.value?.number ?? '', secret }, photo);
</script>

<template>
  <NominationReceipt
    v-if="receipt"
    :poll="poll"
    :kept="{ number: receipt.number, secret }"
    :sent="receipt"
    :status="own"
    @change="updateReceipt"
  />
  <PhotoUpload
    v-else-if="sent?.unsentPhotos && sent.number === own?.number && mayAct"
    :sent="sent"
    :upload="upload"
    @change="updateReceipt"
  />
  <OwnerForm
    v-else-if="query.value && takesForm && owner && mayAct"
    v-model:is-in-doubt="task.isInDoubt"
    :poll="poll"
    :owner="owner"
    :pass="secret"
    :has-earlier-photo="isRecommended && Boolean(own?.form?.photo)"
    @sent="showReceipt"
    @expired="emit('expired')"
    @other-owner="emit('leave')"
  >
    <p v-if="isRecommended" class="panel small">{{ t(TEXTS.recommended) }}</p>
    <p class="row small">
      <b class="grow" lang="zh-CN">{{ owner.name }}</b>
      <button type="button" class="quiet" @click="emit('leave')">{{ t(TEXTS.notMe) }}</button>
    </p>
  </OwnerForm>
  <EditForm
    v-else-if="task.isEditing && own && mayAct"
    :poll="poll"
    :own="own"
    :secret="secret"
    :reload="query.again"
    @close="task.isEditing = false"
    @stale="reportUnsaved"
    @saved="finishEditing"
  />
  <template v-else>
    <p class="row small">
      <b class="grow" lang="zh-CN">{{ owner?.name ?? own?.form?.name }}</b>
      <button type="button" class="quiet" @click="emit('leave')">{{ t(number ? TEXTS.other : TEXTS.notMe) }}</button>
    </p>
    <AskedPart :asked="query">
      <template v-if="takesForm">
        <p v-if="isRecommended" class="panel">{{ t(TEXTS.recommended) }}</p>
        <p v-if="isRecommended && !hasSms()" class="card">{{ t(TEXTS.consentOnPaper) }}</p>
        <template v-else>
          <p v-if="!isRecommended" class="card">{{ t(hasSms() ? TEXTS.intro : TEXTS.introWithoutCode) }}</p>
          <div class="foot">
            <button type="button" class="button main" @click="emit('act')">
              {{ t(isRecommended ? TEXTS.answer : TEXTS.begin) }}
            </button>
          </div>
        </template>
      </template>
      <p v-else-if="!own" class="card">{{ t(TEXTS.closed) }}</p>
      <template v-else>
        <p v-if="isUnsaved" class="panel bad" role="alert">{{ t(TEXTS.notSaved) }}</p>
        <OwnNomination
          :own="own"
          :secret="secret"
          :may-act="mayAct"
          :has-receipt="number !== undefined"
          :poll="poll"
          :reload="query.again"
          @act="emit('act')"
          @edit="startEditing"
        />
        <template
          v-if="!own.is_unchecked_form && (poll.state === 'cancelled' || poll.repeated_by || isUndecided(poll))"
        >
          <p class="panel">{{ t(poll.state === 'cancelled' ? TEXTS.restarted : TEXTS.carriedOver) }}</p>
          <RoundLinks v-if="poll.repeated_by" :poll="poll" />
          <OtherPolls v-else :community="poll.community" :poll="poll.id" />
        </template>
        <button
          v-if="owner && own.standing === 'withdrawn' && takesNominations(poll)"
          type="button"
          class="button"
          @click="task.standsAgain = true"
        >
          {{ t(TEXTS.again) }}
        </button>
      </template>
    </AskedPart>
  </template>
</template>
