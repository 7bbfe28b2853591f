<script setup lang="ts">
/** Approves an owner by phone or video. The digits that she reads out decide which phone is enrolled. */
import { Phone, Video } from 'lucide';
import { computed, onMounted, ref, shallowRef, useTemplateRef, watch } from 'vue';
import CodeField from '../../base/CodeField.vue';
import { room } from '../../base/figures.ts';
import { useForm } from '../../base/form.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { moment } from '../calendar.ts';
import { readSerial } from '../checks/serial.ts';
import { METHODS, TEXTS as CHECK_TEXTS } from '../checks/words.ts';
import { api, type Versioned } from '../client.ts';
import { sendDecision, type Details, type Enrolment } from './claims.ts';
import { LIVE_TEXTS } from './words.ts';

const { community, looked, enrolment, finish } = defineProps<{
  community: string;
  looked: Versioned<Details>;
  enrolment: Enrolment;
  /** Reloads the registration, and moves on if it needs no further approval. */
  finish: () => Promise<void>;
}>();
const emit = defineEmits<{ rejected: []; reopened: []; stale: [] }>();

const ROUTE = '/api/v1/communities/{community}/check-requests';

const approvals = computed(() =>
  enrolment.checks.filter(({ state, method }) => state === 'valid' && method !== 'photo'),
);
const needed = computed<number>(() => (enrolment.way === 'no_slip' ? 2 : 1));

/** The applicant chose this number, so it never shares the screen with the approval by call. */
const ownNumber = computed<string>(() => {
  const phone = looked.value.claimant?.phone ?? '';
  return phone === enrolment.number_to_call ? '' : phone;
});
const hasGivenUpCalling = ref(false);
const numberToCall = computed(() => (hasGivenUpCalling.value ? undefined : enrolment.number_to_call));

const entered = ref('');
const serial = computed(() => readSerial(entered.value));
/** The owner to whom the entered digits belong. */
const found = shallowRef<Schema<'OwnerToCheck'>>();
const isThisOwner = computed<boolean>(() => found.value?.claim === looked.value.claim.id);
const wrongOwner = computed(() =>
  found.value && !isThisOwner.value ? t(LIVE_TEXTS.otherOwner(room(found.value.unit), found.value.name)) : undefined,
);

const { sending, problem, clear, key, send } = useForm();

async function lookUp(): Promise<void> {
  const digits = serial.value;
  found.value = undefined;
  clear();
  if (!digits || sending.value) return;

  await send(async () => {
    found.value = await api.POST(`${ROUTE}/look`, { params: { path: { community } }, body: { serial: digits } });
  });
  // The answer must not vouch for digits that were typed while it was on its way.
  if (serial.value !== digits) await lookUp();
}
watch(serial, lookUp);

const hasConfirmed = ref(false);
const confirm = (method: 'call' | 'video'): Promise<void> =>
  send(async () => {
    const body = { serial: serial.value ?? '', method };
    await api.POST(`${ROUTE}/confirm`, { params: { path: { community }, header: key(body) }, body });
    await finish();
    hasConfirmed.value = true;
  });

const reject = (): Promise<void> =>
  send(async () => {
    if (await sendDecision(community, looked, { reason: 'other_holder' }, key)) emit('rejected');
    else emit('stale');
  });

const reopen = (): Promise<void> =>
  send(async () => {
    if (await sendDecision(community, looked, {}, key)) emit('reopened');
    else emit('stale');
  });

const field = useTemplateRef<{ focus: (options?: FocusOptions) => void }>('field');
const focusField = (): void => field.value?.focus({ preventScroll: true });
onMounted(focusField);

function giveUpCalling(): void {
  hasGivenUpCalling.value = true;
  focusField();
}
</script>

<template>
  <div class="live-check">
    <h3>{{ t(LIVE_TEXTS.progress(enrolment.live_approvals, needed)) }}</h3>
    <ul v-if="approvals.length > 0" class="lines">
      <li v-for="check in approvals" :key="check.id">
        {{ check.witness }} · {{ t(METHODS[check.method]) }}<small>{{ t(moment(check.checked_at)) }}</small>
      </li>
    </ul>

    <p v-if="hasConfirmed" class="panel good" role="status">{{ t(LIVE_TEXTS.askColleague) }}</p>
    <p v-else-if="enrolment.live_barred" class="panel">{{ t(enrolment.live_barred) }}</p>
    <template v-else>
      <p v-if="numberToCall" class="note">
        <AppIcon :icon="Phone" />
        <span>
          {{ t(LIVE_TEXTS.call) }}<br />
          <a class="number-to-call" :href="`tel:${numberToCall}`">{{ numberToCall }}</a>
        </span>
      </p>
      <p class="note">
        <AppIcon :icon="Video" />
        <span>
          {{ t(enrolment.number_to_call ? LIVE_TEXTS.orVideo : LIVE_TEXTS.onlyVideo) }}<br />
          {{ t(LIVE_TEXTS.ownerCalls) }}
          <template v-if="ownNumber && !numberToCall">
            <br />{{ t(LIVE_TEXTS.arrange) }}
            <a :href="`tel:${ownNumber}`">{{ ownNumber }}</a>
          </template>
        </span>
      </p>
      <button v-if="ownNumber && numberToCall" type="button" class="quiet" @click="giveUpCalling">
        {{ t(LIVE_TEXTS.showOwnNumber) }}
      </button>

      <form @submit.prevent="lookUp">
        <CodeField
          ref="field"
          v-model="entered"
          :label="t(LIVE_TEXTS.serial)"
          :hint="t(LIVE_TEXTS.serialHint)"
          :most="16"
          :wrong="wrongOwner"
          is-numeric
        />
      </form>
      <p v-if="isThisOwner && found?.owner_note" class="panel warn" role="alert">{{ t(found.owner_note) }}</p>
      <FormProblem :problem="problem" />
      <div>
        <button
          v-if="numberToCall"
          type="button"
          class="button main"
          :disabled="!isThisOwner || sending"
          @click="confirm('call')"
        >
          <AppIcon :icon="Phone" />{{ t(LIVE_TEXTS.confirmCall) }}
        </button>
        <button
          type="button"
          class="button"
          :class="{ main: !numberToCall }"
          :disabled="!isThisOwner || sending"
          @click="confirm('video')"
        >
          <AppIcon :icon="Video" />{{ t(LIVE_TEXTS.confirmVideo) }}
        </button>
        <button
          v-if="looked.value.claim.state === 'open'"
          type="button"
          class="quiet"
          :disabled="sending"
          @click="reject"
        >
          {{ t(LIVE_TEXTS.reject) }}
        </button>
        <button
          v-else-if="looked.value.claim.state === 'rejected'"
          type="button"
          class="quiet"
          :disabled="sending"
          @click="reopen"
        >
          {{ t(LIVE_TEXTS.reopen) }}
        </button>
      </div>
      <small>{{ t(CHECK_TEXTS.doNotDeliver) }}</small>
    </template>
  </div>
</template>
