<script setup lang="ts">
/** One flat's screen: any delivery that is due, the registration code, the outcomes and the earlier visits. */
import { Check, Phone, ScanLine } from 'lucide';
import { computed, ref } from 'vue';
import { fetchJson } from '../base/api.ts';
import { deadline, room, short } from '../base/figures.ts';
import { useForm } from '../base/form.ts';
import AppIcon from '../base/parts/AppIcon.vue';
import { hasPublicAddress } from '../base/service.ts';
import { labelled } from '../desk/words.ts';
import { t, type Bilingual } from '../i18n/index.ts';
import HandOverForm from './HandOverForm.vue';
import {
  hasConflict,
  isDelivery,
  isDone,
  needsVisit,
  USUAL_OUTCOMES,
  type Home,
  type Note,
  type Request,
} from './homes.ts';
import OnlineProblem from './OnlineProblem.vue';
import { phone, refresh } from './phone.ts';
import { goTo } from './place.ts';
import RegistrationCode from './RegistrationCode.vue';
import type { Round } from './storage.ts';
import VisitText from './VisitText.vue';
import { alsoOwns, OUTCOMES, promisedBy, STATES, TEXTS } from './words.ts';

const { home, round } = defineProps<{ home: Home; round: Round }>();
const emit = defineEmits<{ note: [Note]; withdraw: [id: string] }>();

const FAILED = ['nobody_home', 'refused', 'away', 'declined'];

const isHandingOver = ref(false);
const isOwn = ({ by }: { by: string }): boolean => by === phone.snapshot?.account;
const hasDelivered = computed(() => home.visits.some((visit) => isOwn(visit) && isDelivery(visit)));
const findRequest = (wants: Request['wants']): Request | undefined =>
  home.requests?.find((request) => request.wants === wants && needsVisit(request));

/** Whoever carries the slip cannot approve its owner, so it is not offered together with a call. */
const slipToDeliver = computed(() =>
  home.delivery === 'waiting' && !round.isPaperOnly && !isDone(home) && home.action !== 'call' ? home.slip : undefined,
);
/** An attempt counts too, because she had the slip with her. */
const hasCarriedSlip = computed(
  () =>
    hasDelivered.value ||
    (slipToDeliver.value !== undefined && home.visits.some((visit) => isOwn(visit) && FAILED.includes(visit.outcome))),
);
const canRegister = computed(
  () => round.takesChecks && hasPublicAddress() && ['waiting', 'delivered', 'photo_rejected'].includes(home.state),
);
const canLoseSlip = computed(
  () => !round.isPaperOnly && home.delivery === 'handed_over' && !isDone(home) && !findRequest('slip'),
);

function describeRequest(request: Request): Bilingual {
  if (!needsVisit(request)) return TEXTS.reportedAway;
  if (request.wants === 'paper') return TEXTS.askedPaper;
  if (request.state === 'ready') return TEXTS.slipReady;
  return home.delivery === 'waiting' ? TEXTS.awaitsSlip : TEXTS.askedSlip;
}

const { sending, problem, send } = useForm();
/** Submits the request as if it came from the owner, so that it appears in their My Home. */
const reportLostSlip = (): Promise<void> =>
  send(async () => {
    const body = { building: home.building, stair: home.stair, room: home.room, wants: 'slip' };
    await fetchJson(`polls/${encodeURIComponent(round.poll)}/voter-requests`, { body });
    refresh();
  });

function handToOwner(slip: string): void {
  if (round.photoRule === 'always') isHandingOver.value = true;
  else emit('note', { outcome: 'in_person', slip, recipient: { signed_stub: true } });
}
</script>

<template>
  <h1>{{ t(room(home)) }}</h1>
  <p class="door-owner">
    <span lang="zh-CN">{{ home.name }}</span>
    {{ ' ' }}
    <span class="tag" :class="{ good: isDone(home) }">{{ t(STATES[home.state]) }}</span>
    {{ ' ' }}
    <span v-if="home.marks.includes('away')" class="tag warn">{{ t(OUTCOMES.away) }}</span>
    {{ ' ' }}
    <span v-if="slipToDeliver" class="hint keep">{{ home.serial }}</span>
  </p>
  <p v-if="home.other_flats.length > 0" class="hint">{{ t(alsoOwns(home.other_flats.map(room))) }}</p>
  <HandOverForm
    v-if="isHandingOver && slipToDeliver"
    :slip="slipToDeliver"
    :photo-rule="round.photoRule"
    @note="emit('note', $event)"
  />
  <template v-else>
    <p v-if="home.is_owner_unknown && !isDone(home)" class="panel warn">{{ t(TEXTS.ownerUnknown) }}</p>
    <p v-if="hasConflict(home)" class="panel bad">{{ t(TEXTS.conflict) }}</p>
    <p v-for="request in home.requests" :key="request.id" class="panel warn" role="status">
      {{ t(describeRequest(request)) }}
      <b v-if="needsVisit(request)">{{ t(promisedBy(short(deadline(request.due)))) }}</b>
    </p>
    <p v-if="home.action === 'replace_slip' && !findRequest('slip')" class="panel warn">{{ t(TEXTS.noSlip) }}</p>
    <p v-if="home.marks.includes('void_paper')" class="panel warn">{{ t(TEXTS.voidPaper) }}</p>
    <p v-if="home.action === 'hand_over_paper'" class="panel warn">{{ t(TEXTS.handOverPaper) }}</p>

    <template v-if="slipToDeliver">
      <p v-if="round.takesChecks && home.registration" class="panel warn">{{ t(TEXTS.witnessWarning) }}</p>
      <button type="button" class="button main" @click="handToOwner(slipToDeliver)">
        <AppIcon :icon="Check" />{{ t(TEXTS.quick) }}
      </button>
      <div class="pair delivery">
        <button type="button" class="button" @click="isHandingOver = true">{{ t(TEXTS.other) }}</button>
        <button type="button" class="button" @click="emit('note', { outcome: 'refused' })">
          {{ t(OUTCOMES.refused) }}
        </button>
      </div>
    </template>
    <button v-if="home.action === 'call'" type="button" class="button main" @click="goTo({ step: 'call' })">
      <AppIcon :icon="Phone" />{{ t(TEXTS.call) }}
    </button>
    <button
      v-if="home.wish || findRequest('paper')"
      type="button"
      class="button"
      @click="emit('note', { outcome: 'wish_met' })"
    >
      {{ t(OUTCOMES.wish_met) }}
    </button>

    <RegistrationCode
      v-if="canRegister && !slipToDeliver"
      :community="round.community"
      :flat="home"
      :advice="hasDelivered ? TEXTS.colleagueChecks : TEXTS.thenScan"
    />
    <div v-if="!isDone(home)" class="pair">
      <button
        v-for="outcome in USUAL_OUTCOMES"
        :key="outcome"
        type="button"
        class="button"
        @click="emit('note', { outcome })"
      >
        {{ t(OUTCOMES[outcome]) }}
      </button>
    </div>
    <!-- Above the outcomes and below a delivery, it would push them off the screen. -->
    <RegistrationCode
      v-if="canRegister && slipToDeliver"
      :community="round.community"
      :flat="home"
      :advice="TEXTS.colleagueChecks"
    />

    <p v-if="home.deliverer && !home.visits.some(isDelivery)" class="visit">
      {{ t(labelled(TEXTS.deliverer, home.deliverer)) }}
    </p>
    <p v-for="visit in [...home.visits].reverse()" :key="visit.id" class="visit">
      <VisitText :visit="visit" />
      <button v-if="isOwn(visit)" type="button" class="button" @click="emit('withdraw', visit.id)">
        {{ t(labelled(TEXTS.undo, OUTCOMES[visit.outcome])) }}
      </button>
    </p>
    <p v-if="canLoseSlip">
      <button type="button" class="quiet" :disabled="sending" @click="reportLostSlip">{{ t(TEXTS.slipLost) }}</button>
    </p>
    <OnlineProblem :problem="problem" />
    <div v-if="round.takesChecks && !isDone(home) && !hasCarriedSlip" class="foot">
      <button
        type="button"
        class="button"
        :class="{ main: !slipToDeliver && home.action !== 'call' }"
        @click="goTo({ step: 'scan' })"
      >
        <AppIcon :icon="ScanLine" />{{ t(TEXTS.scanOwner) }}
      </button>
    </div>
  </template>
</template>
