<script setup lang="ts">
/** Shows one home's requests and visits, and records what came of a visit or a call. */
import { computed, shallowRef } from 'vue';
import { room } from '../../base/figures.ts';
import { randomKey, useForm } from '../../base/form.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import type { Schema } from '../../base/query.ts';
import { serviceNow } from '../../base/service.ts';
import { hasConflict, isDone, USUAL_OUTCOMES } from '../../doors/homes.ts';
import VisitText from '../../doors/VisitText.vue';
import { OUTCOMES, STATES } from '../../doors/words.ts';
import { t, type Bilingual } from '../../i18n/index.ts';
import { api, download } from '../client.ts';
import { saveBytes } from '../file.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import { linkToFlat } from '../roll/flats.ts';
import { tell } from '../told.ts';
import { labelled } from '../words.ts';
import { linkToRegistration, mayAct } from './actions.ts';
import { changeTicks } from './bulk.ts';
import type { Home, ListContext } from './homes.ts';
import PhoneNumbers from './PhoneNumbers.vue';
import RequestPart from './RequestPart.vue';
import { ACTIONS, describeHome, DETAILS, OTHERS_ACTIONS, REQUEST, TEXTS } from './words.ts';

const { context, home, isCalling, refresh } = defineProps<{
  context: ListContext;
  home: Home;
  /** Whether the user asked for the phone numbers, which is logged. */
  isCalling: boolean;
  /** A callback, because an undo comes after the dialog has closed. */
  refresh: () => unknown;
}>();
const emit = defineEmits<{ close: [] }>();
const { path, roles } = context;

const note = computed(() => (home.requests?.length ? undefined : describeHome(home)));
const isReplacing = home.action === 'replace_slip' || home.action === 'replace_paper';
const needsCheck = home.action === 'call' && home.registration !== undefined;
const registrationLink = linkToRegistration(home, context);
const seesPhotos = roles.some((role) => ['chair', 'member', 'supervisor', 'canvasser'].includes(role));

const outcomes = computed<Schema<'VisitOutcome'>[]>(() => {
  if (!context.mayRecord || !home.action) return [];

  const fulfilled = home.wish ? (['wish_met'] as const) : [];
  return isDone(home) || home.action === 'answer_request' ? [...fulfilled] : [...fulfilled, ...USUAL_OUTCOMES];
});

function finish(words: Bilingual, undo?: () => Promise<unknown>): void {
  tell(labelled(room(home), words), undo);
  refresh();
  emit('close');
}

const takeBack = (visit: string): Promise<unknown> =>
  api.POST('/api/v1/communities/{community}/polls/{poll}/visits/{visit}/take-back', {
    params: { path: { ...path, visit } },
  });

const { sending, problem, send } = useForm();

const phones = shallowRef<readonly string[]>();
const showNumbers = (): Promise<void> =>
  send(async () => {
    const params = { path: { ...path, number: home.number } };
    const answer = await api.POST('/api/v1/communities/{community}/polls/{poll}/homes/{number}/call', { params });
    phones.value = answer.phones;
  });
if (isCalling) void showNumbers();

const recordVisit = (outcome: Schema<'VisitOutcome'>): Promise<void> =>
  send(async () => {
    const body = { id: randomKey(), number: home.number, outcome, at: new Date(serviceNow()).toISOString() };
    await api.POST('/api/v1/communities/{community}/polls/{poll}/visits', { params: { path }, body });
    finish(OUTCOMES[outcome], () => takeBack(body.id).then(refresh));
  });

const withdraw = (visit: string): Promise<void> =>
  send(async () => {
    await takeBack(visit);
    finish(DETAILS.withdrawn);
  });

const untick = (): Promise<void> =>
  send(async () => {
    await changeTicks(path, [home], 'untick');
    finish(DETAILS.unticked);
  });

const savePhoto = (visit: string): Promise<void> =>
  send(async () => {
    const photo = await download(`/api/v1/communities/${path.community}/polls/${path.poll}/visits/${visit}/photo`);
    saveBytes(photo, `${room(home).zh}.jpg`);
  });
</script>

<template>
  <DialogFrame
    :heading="`${t(room(home))} ${home.is_owner_unknown ? t(TEXTS.unknownOwner) : home.name}`"
    :hint="t(STATES[home.state])"
    @close="$emit('close')"
  >
    <FormProblem :problem="problem" />
    <p v-if="note">{{ t(note) }}</p>
    <PhoneNumbers v-if="phones" :phones="phones" />
    <p v-else-if="home.action === 'call' && mayAct(home, context)">
      <button type="button" class="button" :disabled="sending" @click="showNumbers">{{ t(REQUEST.show) }}</button>
    </p>
    <RequestPart
      v-for="request in home.requests"
      :key="request.id"
      :context="context"
      :request="request"
      @done="finish"
    />
    <template v-if="outcomes.length > 0">
      <h3>{{ t(DETAILS.outcome) }}</h3>
      <p>
        <button
          v-for="outcome in outcomes"
          :key="outcome"
          type="button"
          class="button"
          :disabled="sending"
          @click="recordVisit(outcome)"
        >
          {{ t(OUTCOMES[outcome]) }}
        </button>
      </p>
    </template>
    <template v-if="home.visits.length > 0">
      <h3>{{ t(DETAILS.visits) }}</h3>
      <ul class="lines">
        <li v-for="visit in home.visits" :key="visit.id">
          <VisitText :visit="visit" />
          <button
            v-if="visit.has_photo && seesPhotos"
            type="button"
            class="small-button apart"
            :disabled="sending"
            @click="savePhoto(visit.id)"
          >
            {{ t(DETAILS.photo) }}
          </button>
          <button
            v-if="context.mayRecord && roles.includes('chair') && hasConflict(home)"
            type="button"
            class="small-button apart"
            :disabled="sending"
            @click="withdraw(visit.id)"
          >
            {{ t(DETAILS.wrong) }}
          </button>
        </li>
      </ul>
    </template>
    <p v-if="home.is_tick_locked && home.state === 'seen_at_box'" class="hint">{{ t(DETAILS.tickLocked) }}</p>
    <p v-if="home.action && !mayAct(home, context)" class="hint">{{ t(OTHERS_ACTIONS[home.action]) }}</p>
    <div class="actions">
      <RouterLink v-if="needsCheck && registrationLink" class="button main" :to="registrationLink">
        {{ t(DETAILS.toCheck) }}
      </RouterLink>
      <a v-else-if="needsCheck && context.mayRecord" class="button main" href="/doors">{{ t(DETAILS.toCheck) }}</a>
      <RouterLink
        v-if="home.action && isReplacing && mayAct(home, context)"
        class="button main"
        :to="linkToFlat(path.community, home)"
      >
        {{ t(ACTIONS[home.action]) }}
      </RouterLink>
      <RouterLink v-else class="button" :to="linkToFlat(path.community, home)">{{ t(DETAILS.toFlat) }}</RouterLink>
      <button
        v-if="home.state === 'seen_at_box' && !home.is_tick_locked && context.mayTick"
        type="button"
        class="button"
        :disabled="sending"
        @click="untick"
      >
        {{ t(DETAILS.untick) }}
      </button>
    </div>
  </DialogFrame>
</template>
