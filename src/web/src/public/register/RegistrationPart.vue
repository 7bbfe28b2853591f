<script setup lang="ts">
/** Leads from the introduction through the form to the status of each registration that this browser holds. */
import { computed, reactive, shallowRef } from 'vue';
import { keepDraft } from '../../base/draft.ts';
import { clearIdentity } from '../../base/identity/identity.ts';
import { bilingual, t } from '../../i18n/index.ts';
import FocusedHeading from '../parts/FocusedHeading.vue';
import type { Kept } from '../parts/kept.ts';
import { linkTo, place } from '../place.ts';
import HeldList from './HeldList.vue';
import MoveHelp from './MoveHelp.vue';
import '../steps/steps.css';
import './register.css';
import RegisterForm from './RegisterForm.vue';
import RegisterIntro from './RegisterIntro.vue';
import RegistrationStatus from './RegistrationStatus.vue';
import { enrolsPhones, findHeld, MAX_HELD, type Registry } from './registry.ts';
import { clearForm, VIEW_DRAFT, type View } from './view.ts';
import { TEXTS } from './words.ts';

const { registry } = defineProps<{ registry: Registry }>();
defineEmits<{ receipt: [Kept] }>();

const WITHDRAWN = bilingual('登记已经撤回', 'Registration withdrawn');

const view = reactive<View>({ name: 'status', number: '' });
keepDraft(VIEW_DRAFT, view);
const current = computed(() => findHeld(registry, view.number));
/** A photo that was taken on the status screen, for the form to show. */
const firstPhoto = shallowRef<Blob>();

function go(name: View['name'], number = '', photo?: Blob): void {
  clearForm();
  // The history entry may still name a step of an earlier form.
  history.replaceState(null, '');
  firstPhoto.value = photo;
  Object.assign(view, { name, number });
}

function start(): void {
  if (!enrolsPhones(registry)) return location.assign(linkTo(place.value.part, 'correct'));
  go(registry.held.length < MAX_HELD ? 'form' : 'full');
}

function startForAnother(): void {
  clearIdentity(registry.community);
  start();
}

/** Without a number, this shows the only registration, or else the list or the introduction. */
function show(number = ''): void {
  const [first, second] = registry.held;
  const wanted = findHeld(registry, number) ?? (second ? undefined : first);
  const lacksPhoto = wanted?.enrolment.stage === 'needs_photo' && registry.offer.takes_photos;
  go(lacksPhoto ? 'form' : 'status', wanted?.number);
}

/** Whether a reopened form is still needed. Its last response may have been lost, or staff may have decided. */
function isFormUnfinished(): boolean {
  const stage = current.value?.enrolment.stage;
  if (view.name === 'form') return !view.number || (stage === 'needs_photo' && registry.offer.takes_photos);
  return current.value?.enrolment.own?.code !== undefined && registry.offer.takes_photos;
}

if (view.name === 'start' && enrolsPhones(registry)) start();
else if (!['form', 'retake'].includes(view.name) || !isFormUnfinished()) show(view.number);

function leaveForm(): void {
  if (view.name === 'retake' && current.value?.enrolment.stage !== 'needs_photo') show(view.number);
  else go('list');
}
</script>

<template>
  <RegisterForm
    v-if="view.name === 'form' || view.name === 'retake'"
    v-model:number="view.number"
    :registry="registry"
    :first-photo="firstPhoto"
    @sent="go('status', view.number)"
    @leave="leaveForm"
  />
  <div v-else-if="view.name === 'withdrawn'" class="task register">
    <FocusedHeading>{{ t(WITHDRAWN) }}</FocusedHeading>
    <button type="button" class="button" @click="start">{{ t(TEXTS.again) }}</button>
    <div class="foot"><a class="button main" href="#/">{{ t(TEXTS.home) }}</a></div>
  </div>
  <MoveHelp
    v-else-if="view.name === 'moving'"
    :community="registry.community"
    @receipt="$emit('receipt', $event)"
    @start="start"
    @back="show()"
  />
  <RegistrationStatus
    v-else-if="current"
    :key="current.number"
    :registry="registry"
    :registration="current"
    :after-leaving="(next) => (next === 'start' ? start() : go(next))"
    @retake="go('retake', view.number, $event)"
    @another="registry.held.length > 1 ? go('list') : startForAnother()"
  />
  <HeldList
    v-else-if="registry.held.length > 0"
    :registry="registry"
    :is-full="view.name === 'full'"
    @choose="show"
    @start="startForAnother"
  />
  <RegisterIntro v-else :registry="registry" @start="start" @moving="go('moving')" />
</template>
