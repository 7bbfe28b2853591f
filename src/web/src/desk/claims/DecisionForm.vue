<script setup lang="ts">
/**
 * The form for a registration that would change the roll. A digit key picks the decision and Enter submits it. The
 * reply to the owner is prefilled and can be edited.
 */
import { computed, nextTick, onMounted, ref, useTemplateRef } from 'vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import type { Schema } from '../../base/query.ts';
import { hasSms } from '../../base/service.ts';
import { t } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { useDraft } from '../draft.ts';
import { useKeys } from '../keys.ts';
import KeyHint from '../parts/KeyHint.vue';
import PhoneChangeNote from '../parts/PhoneChangeNote.vue';
import { useCommunity } from '../parts/place.ts';
import UnusualValues from '../parts/UnusualValues.vue';
import { linkToFlat } from '../roll/flats.ts';
import { flatOf, sendDecision, type Details } from './claims.ts';
import { CONFIRMATIONS, isRejection, REJECTIONS, type Decision } from './decisions.ts';
import OwnerFields from './OwnerFields.vue';
import { confirmation, EMPTY_OWNER } from './owner.ts';
import { findOutcomeOfApproval, type Outcome } from './queue.ts';
import { DECISION_TEXTS } from './words.ts';

const { details, version, isSeen } = defineProps<{
  details: Details;
  /** The claim's version, for `If-Match`. */
  version: string;
  /** Whether the reviewer has had a moment to see the photo and documents. */
  isSeen: boolean;
}>();
const emit = defineEmits<{ decided: [outcome: Outcome]; stale: [] }>();

const { community, findPollIn, pollOnDisplay, isEditor: mayChangeRoll } = useCommunity();

const DECISIONS = [...CONFIRMATIONS, ...REJECTIONS];

const { fields, clear } = useDraft(`claim/${details.claim.id}`, { ...EMPTY_OWNER, value: '', answer: '' });
/** The ID number is left out of the draft, so that it is never stored in the browser. */
const idNumber = ref('');
const chosen = computed(() => DECISIONS.find((option) => option.value === fields.value && isApplicable(option)));
const isRejecting = computed(() => isRejection(fields.value));

/** A flat that is on the roll cannot be added, and one that is not has no owners to change. */
function isApplicable({ value }: Decision): boolean {
  if (value === 'nothing_to_change' && !details.on_roll) return false;
  if (isRejection(value)) return details.claim.state === 'open' && !details.enrolment?.photo_hidden;
  if (!mayChangeRoll.value) return false;
  if (value === 'identifies') return details.is_owner_unknown;
  if (details.is_owner_unknown) return false;
  if (value === 'new_unit') return !details.on_roll;
  return details.on_roll !== undefined && (value !== 'contact' || details.is_name_on_roll);
}

const form = useTemplateRef<HTMLFormElement>('form');
/** Focuses the first detail field, or else the form, so that Enter submits it. */
async function focusNextControl(): Promise<void> {
  await nextTick();
  (form.value?.querySelector<HTMLElement>('.details input, .details select') ?? form.value)?.focus();
}

function select(decision: Decision): void {
  // The default replies ask the owner to register again, but one who enrols a phone only has to send new photos.
  const answer = details.enrolment && isRejection(decision.value) ? '' : decision.answer.zh;
  if (fields.answer === '' || fields.answer === chosen.value?.answer.zh) fields.answer = answer;
  fields.value = decision.value;
}

function choose(decision: Decision): void {
  select(decision);
  void focusNextControl();
}

function chooseByKey(pressed: string): void {
  const decision = DECISIONS.find((option) => option.key === pressed && isApplicable(option));
  if (decision) choose(decision);
}
useKeys({
  ...Object.fromEntries(DECISIONS.map((option) => [option.key, () => chooseByKey(option.key)])),
  enter: ({ repeat }) => repeat || form.value?.querySelector<HTMLElement>('[type=submit]')?.click(),
});

function ignoreHeldKey(event: KeyboardEvent): void {
  if (event.repeat) event.preventDefault();
}

/** Only the documents tell a buyer from a co-owner. A missing flat without any is more likely a mistyped address. */
function findLikelyDecision(): string {
  if (details.claim.is_phone_change) return 'contact';
  if (details.is_owner_unknown) return 'identifies';
  return !details.base || details.files.length > 0 ? 'new_unit' : '';
}

onMounted(async () => {
  const likely = CONFIRMATIONS.find(({ value }) => value === findLikelyDecision());
  if (!chosen.value && likely && isApplicable(likely)) select(likely);

  await nextTick();
  form.value?.querySelector<HTMLElement>('.details [required]')?.focus({ preventScroll: true });
});

const groups = computed(() =>
  [
    { name: DECISION_TEXTS.confirm, options: CONFIRMATIONS.filter(isApplicable) },
    { name: DECISION_TEXTS.reject, options: REJECTIONS.filter(isApplicable) },
  ].filter(({ options }) => options.length > 0),
);

const isPhoneChange = computed(() => details.claim.is_phone_change && fields.value === 'contact');
const sendLabel = computed(() => {
  if (isRejecting.value) return DECISION_TEXTS.sendReject;
  return isPhoneChange.value ? DECISION_TEXTS.sendPhoneChange : DECISION_TEXTS.sendConfirm;
});

const consequences = computed(() => {
  if (isRejecting.value) return [details.enrolment ? DECISION_TEXTS.mayRetry : DECISION_TEXTS.final];
  if (fields.value === 'contact') return hasSms() ? [DECISION_TEXTS.phoneUse] : [];

  const isRollFrozen = findPollIn('announced', 'open', 'closed', 'counted', 'published');
  const canStillVote = fields.value !== 'new_unit' && findPollIn('announced', 'open');

  const afterFreeze = canStillVote ? DECISION_TEXTS.secondReview : DECISION_TEXTS.frozen;
  const voidedResponseWarnings = fields.value === 'replaces' ? [DECISION_TEXTS.answersLapse] : [];
  return [
    details.base ? DECISION_TEXTS.newRoll : DECISION_TEXTS.firstRoll,
    ...voidedResponseWarnings,
    ...(pollOnDisplay.value ? [DECISION_TEXTS.shownAsCorrected] : []),
    ...(isRollFrozen ? [afterFreeze] : []),
  ];
});

const confirmed = ref<Schema<'UnusualValue'>[]>([]);
const [decide, { sending, problem, wrong, key }] = useAction(async () => {
  const reply = fields.answer.trim() ? { answer: fields.answer } : {};
  const body = isRejecting.value
    ? { reason: fields.value, ...reply }
    : {
        ...(details.base !== undefined && { base: details.base }),
        becomes: fields.value,
        ...reply,
        ...confirmation(fields, idNumber.value),
        ...(confirmed.value.length > 0 && { confirm: confirmed.value }),
      };
  // The user's input stays, so that she can send it again after seeing what changed.
  if (!(await sendDecision(community, { value: details, version }, body, key))) return emit('stale');

  emit('decided', isRejecting.value ? 'rejected' : findOutcomeOfApproval(details));
  clear();
});
</script>

<template>
  <form ref="form" class="decision-form" tabindex="-1" @submit.prevent="decide" @keydown.enter="ignoreHeldKey">
    <p v-if="!mayChangeRoll" class="panel">{{ t(DECISION_TEXTS.onlyTeam) }}</p>
    <p v-else-if="details.is_name_on_roll"><b>{{ t(DECISION_TEXTS.checkPapers) }}</b></p>
    <p v-else-if="details.files.length === 0"><b>{{ t(DECISION_TEXTS.noFiles) }}</b></p>
    <div v-for="group in groups" :key="group.name.zh" class="decisions" role="group" :aria-label="t(group.name)">
      <p>{{ t(group.name) }}</p>
      <button
        v-for="option in group.options"
        :key="option.value"
        type="button"
        class="small-button"
        :aria-pressed="fields.value === option.value"
        @click="choose(option)"
      >
        {{ t(option.name) }}<KeyHint :name="option.key" />
      </button>
    </div>
    <p v-if="mayChangeRoll && details.on_roll && !details.is_owner_unknown && !details.is_name_on_roll" class="small">
      <RouterLink :to="linkToFlat(community, flatOf(details.claim))">{{ t(DECISION_TEXTS.misspeltName) }}</RouterLink>
    </p>
    <!-- This wrapper confines the sticky bar, so that it never covers the choices above. -->
    <div v-if="chosen">
      <OwnerFields
        v-if="!isRejecting && fields.value !== 'contact'"
        v-model:id-number="idNumber"
        :fields="fields"
        :becomes="fields.value"
        :needs-certificate="details.is_owner_unknown && details.files.length === 0"
        :holders="details.on_roll?.map(({ name }) => name) ?? []"
        :wrong="wrong"
      />
      <TextField
        v-model="fields.answer"
        :label="t(DECISION_TEXTS.answer)"
        :lines="2"
        :most="500"
        optional
        :wrong="wrong['answer']"
      />
      <p v-if="!isPhoneChange" class="panel warn">{{ consequences.map(t).join(' ') }}</p>
      <PhoneChangeNote v-if="!isRejecting && details.on_roll && !details.is_owner_unknown && details.claimant?.phone" />
      <div class="kept">
        <FormProblem :problem="problem" />
        <UnusualValues
          v-model="confirmed"
          :problem="problem"
          :values="JSON.stringify([fields.value, confirmation(fields, idNumber)])"
        />
        <div class="decide">
          <button type="submit" class="button" :class="isRejecting ? 'danger' : 'main'" :disabled="!isSeen || sending">
            {{ t(sendLabel) }}
          </button>
          <!-- The decision is preselected, so the warning must be visible next to the button. -->
          <p v-if="isPhoneChange" class="panel warn">{{ consequences.map(t).join(' ') }}</p>
        </div>
      </div>
    </div>
  </form>
</template>
