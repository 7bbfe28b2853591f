<script setup lang="ts">
/** One door: what happened there in one tap, and what was noted before. */
import { Check } from 'lucide';
import { computed, ref } from 'vue';
import type { Schema } from '../base/asked.ts';
import { room } from '../base/figures.ts';
import { say } from '../base/lang.ts';
import { service } from '../base/service.ts';
import AppIcon from '../base/parts/AppIcon.vue';
import { labelled } from '../desk/words.ts';
import AppointmentForm from './AppointmentForm.vue';
import { findWish, judgeDoor, type Door, type Note } from './doors.ts';
import HandOverForm from './HandOverForm.vue';
import { phone } from './phone.ts';
import VisitText from './VisitText.vue';
import { OUTCOMES, STATUSES, T, TONES } from './words.ts';

const { door, photoRule } = defineProps<{ door: Door; photoRule: Schema<'PhotoRule'> }>();
const emit = defineEmits<{ note: [Note]; withdraw: [id: string] }>();
const form = ref<'hand_over' | 'appointment'>();
const status = computed(() => judgeDoor(door));
const WISHES = ['wants_paper', 'wants_help', 'wants_reminder'] as const;
const wishes = computed(() => WISHES.filter((wish) => wish !== 'wants_reminder' || !service.sms?.codes_only));

function handToOwner(slip: string): void {
  if (photoRule === 'always') form.value = 'hand_over';
  else emit('note', { outcome: 'in_person', slip, recipient: { signed_stub: true } });
}
</script>

<template>
  <h1>{{ say(room(door)) }}</h1>
  <p
    ><span lang="zh-CN">{{ door.name }}</span> <span class="tag" :class="TONES[status]">{{ say(STATUSES[status]) }}</span>{{ ' '
    }}<span class="hint keep">{{ door.serial }}</span></p
  >
  <HandOverForm v-if="form === 'hand_over' && door.slip" :slip="door.slip" :photo-rule="photoRule" @note="emit('note', $event)" />
  <AppointmentForm v-else-if="form === 'appointment'" @agreed="emit('note', { outcome: 'come_back', come_back_at: $event })" />
  <template v-else>
    <p v-if="status === 'conflict'" class="panel bad">{{ say(T.conflict) }}</p>
    <p v-if="status === 'no_slip'" class="panel warn">{{ say(T.noSlip) }}</p>
    <p v-if="door.state === 'handed_over' && door.deliverer">{{ say(labelled(T.deliverer, door.deliverer)) }}</p>
    <template v-if="door.state === 'waiting' && door.slip">
      <button type="button" class="button main" @click="handToOwner(door.slip)"><AppIcon :icon="Check" />{{ say(T.quick) }}</button>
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
      <button type="button" class="button" @click="emit('note', { outcome: 'nobody_home' })">{{ say(OUTCOMES.nobody_home) }}</button>
      <button type="button" class="button" @click="form = 'appointment'">{{ say(OUTCOMES.come_back) }}</button>
      <button v-for="outcome in wishes" :key="outcome" type="button" class="button" @click="emit('note', { outcome })">{{ say(OUTCOMES[outcome]) }}</button>
      <button v-if="door.state === 'waiting'" type="button" class="button" @click="emit('note', { outcome: 'refused' })">{{ say(OUTCOMES.refused) }}</button>
    </div>
    <h2 v-if="door.visits.length > 0">{{ say(T.history) }}</h2>
    <p v-for="visit in door.visits" :key="visit.id" class="panel visit">
      <VisitText :visit="visit" />
      <button v-if="visit.by === phone.snapshot?.account" type="button" class="button" @click="emit('withdraw', visit.id)">{{ say(T.undo) }}</button>
    </p>
  </template>
</template>
