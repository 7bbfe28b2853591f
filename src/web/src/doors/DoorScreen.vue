<script setup lang="ts">
/** Records the outcome of a visit to one flat, and lists earlier visits. */
import { Check } from 'lucide';
import { computed, ref } from 'vue';
import type { Said } from '../audit/said.ts';
import { fetchJson } from '../base/api.ts';
import type { Schema } from '../base/asked.ts';
import { deadline, room, short } from '../base/figures.ts';
import { useForm } from '../base/form.ts';
import { say } from '../base/lang.ts';
import AppIcon from '../base/parts/AppIcon.vue';
import { labelled } from '../desk/words.ts';
import AppointmentForm from './AppointmentForm.vue';
import { findRequest, findWish, getDoorStatus, needsVisit, type Door, type Note, type Request } from './doors.ts';
import HandOverForm from './HandOverForm.vue';
import { phone, refresh } from './phone.ts';
import { offersReminders } from './reminders.ts';
import VisitText from './VisitText.vue';
import { OUTCOMES, promisedBy, STATUSES, T, TONES } from './words.ts';

const { door, poll, photoRule } = defineProps<{ door: Door; poll: string; photoRule: Schema<'PhotoRule'> }>();
const emit = defineEmits<{ note: [Note]; withdraw: [id: string] }>();
const form = ref<'hand_over' | 'appointment'>();
const status = computed(() => getDoorStatus(door));
const isPaperOnly = computed(() => phone.snapshot?.rounds.some((round) => round.poll === poll && round.isPaperOnly));
const mayBeWitness = computed(() => phone.snapshot?.rounds.some((round) => round.poll === poll && round.mayBeWitness));
const WISHES = ['wants_paper', 'wants_help', 'wants_reminder'] as const;
const wishes = computed(() => WISHES.filter((wish) => wish !== 'wants_reminder' || offersReminders.value));

function describeRequest(request: Request): Said {
  if (!needsVisit(request)) return T.reportedAway;
  if (request.wants === 'paper') return T.askedPaper;
  if (request.state === 'ready') return T.slipReady;
  return door.state === 'waiting' ? T.awaitsSlip : T.askedSlip;
}

const { sending, problem, send } = useForm();
/** Submits the request as if it came from the owner, so that it appears in their My Home. */
const reportLostSlip = (): Promise<void> =>
  send(async () => {
    const body = { building: door.building, stair: door.stair, room: door.room, wants: 'slip' };
    await fetchJson(`polls/${encodeURIComponent(poll)}/voter-requests`, { body });
    refresh();
  });

function handToOwner(slip: string): void {
  if (photoRule === 'always') form.value = 'hand_over';
  else emit('note', { outcome: 'in_person', slip, recipient: { signed_stub: true } });
}
</script>

<template>
  <h1>{{ say(room(door)) }}</h1>
  <p
    ><span lang="zh-CN">{{ door.name }}</span>{{ ' '
    }}<span class="tag" :class="TONES[status]">{{ say(STATUSES[status]) }}</span>{{ ' '
    }}<span class="hint keep">{{ door.serial }}</span></p
  >
  <HandOverForm
    v-if="form === 'hand_over' && door.slip"
    :slip="door.slip"
    :photo-rule="photoRule"
    @note="emit('note', $event)"
  />
  <AppointmentForm
    v-else-if="form === 'appointment'"
    @agreed="emit('note', { outcome: 'come_back', come_back_at: $event })"
  />
  <template v-else>
    <p v-if="door.is_owner_unknown" class="panel warn">{{ say(T.ownerUnknown) }}</p>
    <p v-if="status === 'conflict'" class="panel bad">{{ say(T.conflict) }}</p>
    <p v-for="request in door.requests" :key="request.wants" class="panel warn" role="status">
      {{ say(describeRequest(request)) }}
      <b v-if="needsVisit(request)">{{ say(promisedBy(short(deadline(request.due)))) }}</b>
    </p>
    <p v-if="status === 'no_slip'" class="panel warn">{{ say(T.noSlip) }}</p>
    <p v-if="door.state === 'handed_over' && door.deliverer">{{ say(labelled(T.deliverer, door.deliverer)) }}</p>
    <p v-if="isPaperOnly" class="panel">{{ say(T.paperOnly) }}</p>
    <template v-else-if="door.state === 'waiting' && door.slip">
      <p v-if="mayBeWitness" class="panel warn">{{ say(T.witnessWarning) }}</p>
      <button type="button" class="button main" @click="handToOwner(door.slip)"
        ><AppIcon :icon="Check" />{{ say(T.quick) }}</button
      >
      <button type="button" class="button" @click="form = 'hand_over'">{{ say(T.other) }}</button>
    </template>
    <button
      v-if="findWish(door) || (status === 'come_back' && door.state !== 'waiting')"
      type="button"
      class="button"
      @click="emit('note', { outcome: 'wish_met' })"
      >{{
        say(OUTCOMES.wish_met)
      }}</button
    >
    <div class="pair">
      <button type="button" class="button" @click="emit('note', { outcome: 'nobody_home' })">{{
        say(OUTCOMES.nobody_home)
      }}</button>
      <button type="button" class="button" @click="form = 'appointment'">{{ say(OUTCOMES.come_back) }}</button>
      <button
        v-for="outcome in wishes"
        :key="outcome"
        type="button"
        class="button"
        @click="emit('note', { outcome })"
        >{{
          say(OUTCOMES[outcome])
        }}</button
      >
      <button
        v-if="door.state === 'waiting'"
        type="button"
        class="button"
        @click="emit('note', { outcome: 'refused' })"
        >{{
          say(OUTCOMES.refused)
        }}</button
      >
      <button
        v-if="!isPaperOnly && door.state === 'handed_over' && !findRequest(door, 'slip')"
        type="button"
        class="button"
        :disabled="sending"
        @click="reportLostSlip"
        >{{
          say(T.slipLost)
        }}</button
      >
    </div>
    <p v-if="problem" class="panel bad" role="alert" tabindex="-1">{{
      problem.code === 'offline' ? say(T.slipLostNeedsSignal) : problem.message
    }}</p>
    <h2 v-if="door.visits.length > 0">{{ say(T.history) }}</h2>
    <p v-for="visit in door.visits" :key="visit.id" class="panel visit">
      <VisitText :visit="visit" />
      <button
        v-if="visit.by === phone.snapshot?.account"
        type="button"
        class="button"
        @click="emit('withdraw', visit.id)"
        >{{
          say(T.undo)
        }}</button
      >
    </p>
  </template>
</template>
