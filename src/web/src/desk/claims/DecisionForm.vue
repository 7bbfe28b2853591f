<script setup lang="ts">
/**
 * The form for approving or rejecting a registration. A digit key picks the decision and Enter submits it. The reply to
 * the owner is prefilled and can be edited.
 */
import { computed, nextTick, onMounted, ref, useTemplateRef } from 'vue';
import { Refused } from '../../base/api.ts';
import { room } from '../../base/figures.ts';
import { useForm } from '../../base/form.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import type { Schema } from '../../base/query.ts';
import { hasSms } from '../../base/service.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { api, read } from '../client.ts';
import { useDraft } from '../draft.ts';
import { useKeys } from '../keys.ts';
import KeyHint from '../parts/KeyHint.vue';
import PhoneChangeNote from '../parts/PhoneChangeNote.vue';
import UnusualValues from '../parts/UnusualValues.vue';
import { linkToFlat } from '../roll/flats.ts';
import { tell } from '../told.ts';
import { usePlace } from '../work.ts';
import { flatOf } from './claims.ts';
import { CONFIRMATIONS, isRejection, REJECTIONS, type Decision } from './decisions.ts';
import OwnerFields from './OwnerFields.vue';
import { confirmation, EMPTY_OWNER } from './owner.ts';
import { DECISION_TEXTS, STATES } from './words.ts';

const { community, details, version, isNameOnRoll } = defineProps<{
  community: string;
  details: Schema<'LookedAt'>;
  /** The claim's version, for `If-Match`. */
  version: string;
  /** Whether the roll lists the applicant's name for this flat. */
  isNameOnRoll: boolean;
}>();
const emit = defineEmits<{ decided: []; stale: [] }>();

const { fields, clear } = useDraft(`claim/${details.claim.id}`, { ...EMPTY_OWNER, value: '', answer: '' });
/** The ID number is left out of the draft, so that it is never stored in the browser. */
const idNumber = ref('');
const chosen = computed(() => [...CONFIRMATIONS, ...REJECTIONS].find(({ value }) => value === fields.value));
const isRejecting = computed(() => isRejection(fields.value));

/** A flat that is on the roll cannot be added, and one that is not has no owners to change. */
function isApplicable({ value }: Decision): boolean {
  if (isRejection(value)) return true;
  if (value === 'identifies') return details.is_owner_unknown;
  if (details.is_owner_unknown) return false;
  if (value === 'new_unit') return !details.on_roll;
  return details.on_roll !== undefined && (value !== 'contact' || isNameOnRoll);
}

const form = useTemplateRef<HTMLFormElement>('form');
/** Focuses the first detail field, or else the submit button so that Enter submits the form. */
async function focusNextControl(): Promise<void> {
  await nextTick();
  (
    form.value?.querySelector<HTMLElement>('.details input, .details select') ??
    form.value?.querySelector<HTMLElement>('[type=submit]')
  )?.focus();
}

function choose(decision: Decision): void {
  if (!isApplicable(decision)) return;
  if (fields.answer === '' || fields.answer === chosen.value?.answer.zh) fields.answer = decision.answer.zh;
  fields.value = decision.value;
  void focusNextControl();
}

const DECISIONS = [...CONFIRMATIONS, ...REJECTIONS];
function chooseByKey(pressed: string): void {
  const decision = DECISIONS.find((option) => option.key === pressed && isApplicable(option));
  if (decision) choose(decision);
}
useKeys(Object.fromEntries(DECISIONS.map((option) => [option.key, () => chooseByKey(option.key)])));
onMounted(() => fields.value && focusNextControl());

// Preselect the decision if a listed owner only wants to change their phone number. The button is not focused, so
// pressing Enter twice cannot approve an unread request.
const [PHONE_ONLY] = CONFIRMATIONS;
onMounted(() => {
  if (fields.value || !details.claim.is_phone_change || !PHONE_ONLY || !isApplicable(PHONE_ONLY)) return;
  Object.assign(fields, { value: PHONE_ONLY.value, answer: PHONE_ONLY.answer.zh });
});

const isPhoneChange = computed(() => details.claim.is_phone_change && fields.value === 'contact');
const sendLabel = computed(() => {
  if (isRejecting.value) return DECISION_TEXTS.sendReject;
  return isPhoneChange.value ? DECISION_TEXTS.sendPhoneChange : DECISION_TEXTS.sendConfirm;
});

const context = usePlace();
const consequences = computed(() => {
  if (isRejecting.value) return [DECISION_TEXTS.final];
  if (fields.value === 'contact') return hasSms() ? [DECISION_TEXTS.phoneUse] : [];

  const states = context.community.value?.polls.map(({ state }) => state) ?? [];
  const isRollOnDisplay = states.some((state) =>
    ['roll_published', 'nominating', 'candidates_published'].includes(state),
  );
  const isRollFrozen = states.some((state) => ['announced', 'open', 'closed', 'counted', 'published'].includes(state));
  const canStillVote = fields.value !== 'new_unit' && states.some((state) => ['announced', 'open'].includes(state));

  const afterFreeze = canStillVote ? DECISION_TEXTS.secondReview : DECISION_TEXTS.frozen;
  const voidedResponseWarnings = fields.value === 'replaces' ? [DECISION_TEXTS.answersLapse] : [];
  return [
    details.base ? DECISION_TEXTS.newRoll : DECISION_TEXTS.firstRoll,
    ...voidedResponseWarnings,
    ...(isRollOnDisplay ? [DECISION_TEXTS.shownAsCorrected] : []),
    ...(isRollFrozen ? [afterFreeze] : []),
  ];
});

const confirmed = ref<Schema<'UnusualValue'>[]>([]);
const { sending, problem, wrong, key, send } = useForm();
const decide = (): Promise<void> =>
  send(async () => {
    const { answer, value } = fields;
    const path = { community, claim: details.claim.id };

    try {
      if (isRejecting.value) {
        const body = { reason: value, answer };
        await read(
          api.POST('/api/v1/communities/{community}/claims/{claim}/reject', {
            params: { path, header: { 'If-Match': version, ...key(body) } },
            body,
          }),
        );
      } else {
        const body = {
          ...(details.base !== undefined && { base: details.base }),
          becomes: value,
          answer,
          ...confirmation(fields, idNumber.value),
          ...(confirmed.value.length > 0 && { confirm: confirmed.value }),
        };
        await read(
          api.POST('/api/v1/communities/{community}/claims/{claim}/confirm', {
            params: { path, header: { 'If-Match': version, ...key(body) } },
            body,
          }),
        );
      }
    } catch (reason) {
      // A colleague changed the registration or the roll first. Show the latest version and keep the user's input.
      if (reason instanceof Refused && ['stale', 'claim_decided'].includes(reason.code)) return emit('stale');
      throw reason;
    }

    const flat = room(flatOf(details.claim));
    const outcome = STATES[isRejecting.value ? 'rejected' : 'confirmed'];
    tell(bilingual(`${flat.zh} ${outcome.zh}`, `${flat.en}: ${outcome.en}`));
    clear();
    emit('decided');
  });
</script>

<template>
  <form ref="form" @submit.prevent="decide">
    <h2>{{ t(DECISION_TEXTS.heading) }}</h2>
    <p v-if="details.on_roll && !details.is_owner_unknown && !isNameOnRoll">
      <RouterLink :to="linkToFlat(community, flatOf(details.claim))">{{ t(DECISION_TEXTS.misspeltName) }}</RouterLink>
    </p>
    <div
      v-for="group in [
        { name: DECISION_TEXTS.confirm, all: CONFIRMATIONS },
        { name: DECISION_TEXTS.reject, all: REJECTIONS },
      ]"
      :key="group.name.zh"
      class="decisions"
      role="group"
      :aria-label="t(group.name)"
    >
      <p>{{ t(group.name) }}</p>
      <button
        v-for="option in group.all.filter(isApplicable)"
        :key="option.value"
        type="button"
        class="small-button"
        :aria-pressed="fields.value === option.value"
        @click="choose(option)"
      >
        {{ t(option.name) }}<KeyHint :name="option.key" />
      </button>
      <small v-if="group.all === CONFIRMATIONS && details.on_roll">
        {{ ' ' }}<RouterLink :to="linkToFlat(community, flatOf(details.claim))">
          {{ t(DECISION_TEXTS.areaElsewhere) }}
        </RouterLink>
      </small>
    </div>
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
        :wrong="wrong['answer']"
      />
      <p v-if="!isPhoneChange" class="panel warn">{{ consequences.map(t).join(' ') }}</p>
      <PhoneChangeNote v-if="!isRejecting && details.on_roll && !details.is_owner_unknown" />
      <div class="kept">
        <FormProblem :problem="problem" />
        <UnusualValues
          v-model="confirmed"
          :problem="problem"
          :values="JSON.stringify([fields.value, confirmation(fields, idNumber)])"
        />
        <div class="decide">
          <button type="submit" class="button" :class="isRejecting ? 'danger' : 'main'" :disabled="sending">
            {{ t(sendLabel) }}
          </button>
          <!-- The decision is preselected, so the warning must be visible next to the button. -->
          <p v-if="isPhoneChange" class="panel warn">{{ consequences.map(t).join(' ') }}</p>
        </div>
      </div>
    </div>
  </form>
</template>
