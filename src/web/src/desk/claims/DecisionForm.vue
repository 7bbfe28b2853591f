<script setup lang="ts">
/**
 * Decides a claim: one key for what happens, one for the next claim. The answer to the owner is written already, and
 * can be changed.
 */
import { computed, nextTick, onMounted, ref, useTemplateRef } from 'vue';
import { Refused } from '../../base/api.ts';
import type { Schema } from '../../base/asked.ts';
import { room } from '../../base/figures.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import { said } from '../../audit/said.ts';
import { hasSms } from '../../base/service.ts';
import { api, read } from '../client.ts';
import { useDraft } from '../draft.ts';
import { useKeys } from '../keys.ts';
import KeyHint from '../parts/KeyHint.vue';
import PhoneChangeNote from '../parts/PhoneChangeNote.vue';
import { linkToFlat } from '../roll/flats.ts';
import { tell } from '../told.ts';
import { usePlace } from '../work.ts';
import { flatOf } from './claims.ts';
import { CONFIRMATIONS, isRejection, REJECTIONS, type Decision } from './decisions.ts';
import OwnerFields from './OwnerFields.vue';
import { confirmation, FRESH } from './owner.ts';
import { D, STATES } from './words.ts';

const { community, looked, version, known } = defineProps<{
  community: string;
  looked: Schema<'LookedAt'>;
  /** The claim's version, for `If-Match`. */
  version: string;
  /** Whether somebody of the claimant's name is on the roll for this flat. */
  known: boolean;
}>();
const emit = defineEmits<{ decided: []; stale: [] }>();

const { fields, clear } = useDraft(`claim/${looked.claim.id}`, { ...FRESH, value: '', answer: '' });
/** Never kept in the browser. */
const idNumber = ref('');
const chosen = computed(() => [...CONFIRMATIONS, ...REJECTIONS].find(({ value }) => value === fields.value));
const rejects = computed(() => isRejection(fields.value));

/** A flat that is on the roll cannot be added, and one that is not has no owners to change. */
function possible({ value }: Decision): boolean {
  if (isRejection(value)) return true;
  if (!looked.base) return false;
  if (value === 'identifies') return looked.is_owner_unknown;
  if (looked.is_owner_unknown) return false;
  if (value === 'new_unit') return !looked.on_roll;
  return looked.on_roll !== undefined && (value !== 'contact' || known);
}

const form = useTemplateRef<HTMLFormElement>('form');
/** What is to be filled in is next, otherwise the button: Enter then sends. */
async function lead(): Promise<void> {
  await nextTick();
  (
    form.value?.querySelector<HTMLElement>('.details input, .details select') ??
    form.value?.querySelector<HTMLElement>('[type=submit]')
  )?.focus();
}
function choose(decision: Decision): void {
  if (!possible(decision)) return;
  if (fields.answer === '' || fields.answer === chosen.value?.answer.zh) fields.answer = decision.answer.zh;
  fields.value = decision.value;
  void lead();
}
const DECISIONS = [...CONFIRMATIONS, ...REJECTIONS];
function chooseByKey(pressed: string): void {
  const decision = DECISIONS.find((own) => own.key === pressed && possible(own));
  if (decision) choose(decision);
}
useKeys(Object.fromEntries(DECISIONS.map((own) => [own.key, () => chooseByKey(own.key)])));
onMounted(() => fields.value && lead());
// An owner on the roll who asks only for another number takes one button. It gets no focus, so that a second Enter
// confirms nothing unseen.
const [PHONE_ONLY] = CONFIRMATIONS;
onMounted(() => {
  if (fields.value || !looked.claim.is_phone_change || !PHONE_ONLY || !possible(PHONE_ONLY)) return;
  Object.assign(fields, { value: PHONE_ONLY.value, answer: PHONE_ONLY.answer.zh });
});
const isPhoneChange = computed(() => looked.claim.is_phone_change && fields.value === 'contact');
const sendLabel = computed(() => {
  if (rejects.value) return D.sendReject;
  return isPhoneChange.value ? D.sendPhoneChange : D.sendConfirm;
});

const place = usePlace();
const consequences = computed(() => {
  if (rejects.value) return [D.final];
  if (fields.value === 'contact') return hasSms() ? [D.phoneUse] : [];
  const states = place.community.value?.polls.map(({ state }) => state) ?? [];
  const hangs = states.some((state) => ['roll_published', 'nominating', 'candidates_published'].includes(state));
  const frozen = states.some((state) => ['announced', 'open', 'closed', 'counted', 'published'].includes(state));
  const canStillVote = fields.value === 'identifies' && states.some((state) => ['announced', 'open'].includes(state));
  const afterFreeze = canStillVote ? D.secondReview : D.frozen;
  const lapses = fields.value === 'replaces' ? [D.answersLapse] : [];
  return [D.newRoll, ...lapses, ...(hangs ? [D.shownAsCorrected] : []), ...(frozen ? [afterFreeze] : []), D.final];
});

const { sending, problem, wrong, key, send } = useForm();
const decide = (): Promise<void> =>
  send(async () => {
    const { answer, value } = fields;
    const path = { community, claim: looked.claim.id };
    try {
      if (rejects.value) {
        const body = { reason: value, answer };
        await read(
          api.POST('/api/v1/communities/{community}/claims/{claim}/reject', {
            params: { path, header: { 'If-Match': version, ...key(body) } },
            body,
          }),
        );
      } else {
        const body = { base: looked.base ?? '', becomes: value, answer, ...confirmation(fields, idNumber.value) };
        await read(
          api.POST('/api/v1/communities/{community}/claims/{claim}/confirm', {
            params: { path, header: { 'If-Match': version, ...key(body) } },
            body,
          }),
        );
      }
    } catch (reason) {
      // A colleague was faster: what is there now is shown, and what was written stays.
      if (reason instanceof Refused && ['stale', 'claim_decided'].includes(reason.code)) return emit('stale');
      throw reason;
    }
    const [flat, what] = [room(flatOf(looked.claim)), STATES[rejects.value ? 'rejected' : 'confirmed']];
    tell(said(`${flat.zh} ${what.zh}`, `${flat.en}: ${what.en}`));
    clear();
    emit('decided');
  });
</script>

<template>
  <form ref="form" @submit.prevent="decide">
    <h2>{{ say(D.heading) }}</h2>
    <div
      v-for="group in [
        { name: D.confirm, all: CONFIRMATIONS },
        { name: D.reject, all: REJECTIONS },
      ]"
      :key="group.name.zh"
      class="decisions"
      role="group"
      :aria-label="say(group.name)"
    >
      <p>{{ say(group.name) }}</p>
      <button
        v-for="own in group.all.filter(possible)"
        :key="own.value"
        type="button"
        class="small-button"
        :aria-pressed="fields.value === own.value"
        @click="choose(own)"
      >
        {{ say(own.name) }}<KeyHint :name="own.key" />
      </button>
      <small v-if="group.all === CONFIRMATIONS && looked.on_roll"
        >{{ ' '
        }}<RouterLink :to="linkToFlat(community, flatOf(looked.claim))">{{ say(D.areaElsewhere) }}</RouterLink></small
      >
    </div>
    <!-- An element of its own, because the sticky bar stays within it and so never covers the choices above. -->
    <div v-if="chosen">
      <OwnerFields
        v-if="!rejects && fields.value !== 'contact'"
        v-model:id-number="idNumber"
        :fields="fields"
        :becomes="fields.value"
        :needs-certificate="looked.is_owner_unknown && looked.files.length === 0"
        :holders="looked.on_roll?.map(({ name }) => name) ?? []"
        :wrong="wrong"
      />
      <TextField v-model="fields.answer" :label="say(D.answer)" :lines="2" :most="500" :wrong="wrong['answer']" />
      <p v-if="!isPhoneChange" class="panel warn">{{ consequences.map(say).join(' ') }}</p>
      <PhoneChangeNote v-if="!rejects" :is-first-number="looked.is_owner_unknown || !looked.on_roll" />
      <div class="kept">
        <FormProblem :problem="problem" />
        <div class="decide">
          <button type="submit" class="button" :class="rejects ? 'danger' : 'main'" :disabled="sending">{{
            say(sendLabel)
          }}</button>
          <!-- The button is ready from the start, so its warning has to be in sight with it. -->
          <p v-if="isPhoneChange" class="panel warn">{{ consequences.map(say).join(' ') }}</p>
        </div>
      </div>
    </div>
  </form>
</template>
