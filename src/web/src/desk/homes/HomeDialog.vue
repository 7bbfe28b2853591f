<script setup lang="ts">
/** Shows one home's requests and visits, and records what came of a visit or a call. */
import { computed } from 'vue';
import { room } from '../../base/figures.ts';
import { randomKey, useForm } from '../../base/form.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import { useQuery, type Schema } from '../../base/query.ts';
import { serviceNow } from '../../base/service.ts';
import VisitText from '../../doors/VisitText.vue';
import { OUTCOMES } from '../../doors/words.ts';
import { t, type Bilingual } from '../../i18n/index.ts';
import { api, download, read } from '../client.ts';
import { saveBytes } from '../file.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import { linkToFlat } from '../roll/flats.ts';
import { tell } from '../told.ts';
import { labelled } from '../words.ts';
import { linkToRegistration, mayAct } from './actions.ts';
import { changeTicks } from './bulk.ts';
import { hasConflict, type Home, type ListContext } from './homes.ts';
import PhoneNumbers from './PhoneNumbers.vue';
import RequestPart from './RequestPart.vue';
import { ACTIONS, describeHome, DETAILS, nameHomeState, OTHERS_ACTIONS, TEXTS } from './words.ts';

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

const numbersQuery = useQuery(async () => {
  if (!isCalling) return undefined;

  const params = { path: { ...path, number: home.number } };
  return (await read(api.POST('/api/v1/communities/{community}/polls/{poll}/homes/{number}/call', { params }))).phones;
});

const outcomes = computed<Schema<'VisitOutcome'>[]>(() => {
  if (!context.mayRecord || !home.action) return [];

  const fulfilled = home.wish ? (['wish_met'] as const) : [];
  if (home.state === 'took_part' || home.state === 'seen_at_box' || home.action === 'answer_request')
    return [...fulfilled];
  return [...fulfilled, 'wants_paper', 'away', 'nobody_home', 'declined'];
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
    :hint="t(nameHomeState(home.state, context.summary))"
    @close="$emit('close')"
  >
    <FormProblem :problem="problem" />
    <p v-if="note">{{ t(note) }}</p>
    <AskedPart v-if="isCalling" v-slot="{ value }" :asked="numbersQuery">
      <PhoneNumbers :phones="value ?? []" />
    </AskedPart>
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
        v-if="
          home.state === 'seen_at_box' &&
          !home.is_tick_locked &&
          context.mayRecord &&
          context.summary.tick_stage === 'entering'
        "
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
