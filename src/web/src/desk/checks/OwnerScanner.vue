<script setup lang="ts">
/** The staff screen for advance identity checks. The camera reopens after each owner, so a check takes one tap. */
import { Info, ScanLine } from 'lucide';
import { nextTick, ref, shallowRef, useTemplateRef } from 'vue';
import { room } from '../../base/figures.ts';
import { useForm } from '../../base/form.ts';
import { groupSerial } from '../../base/identity/check/offer.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import CameraView from '../../base/parts/CameraView.vue';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import QrCode from '../../base/QrCode.vue';
import type { Schema } from '../../base/query.ts';
import SerialForm from '../../doors/SerialForm.vue';
import { t, type Bilingual } from '../../i18n/index.ts';
import { api } from '../client.ts';
import OwnerChangeHelp from '../owner-changes/OwnerChangeHelp.vue';
import { quiet, tell } from '../told.ts';
import { rolesIn, usePlace } from '../work.ts';
import './checks.css';
import { POINTS } from './points.ts';
import { METHODS, TEXTS } from './words.ts';

const { community, isForReviewer } = defineProps<{
  community: string;
  /** A reviewer who types the digits is usually on a video call, whereas a teller's camera has failed. */
  isForReviewer?: boolean;
}>();
defineSlots<{ default?(): unknown }>();

const SERIAL = /^\d{12}$/;
const NOT_ON_ROLL: readonly string[] = ['check_not_on_roll', 'owner_deceased', 'owner_unknown'];
const ROUTE = '/api/v1/communities/{community}/check-requests';

const ownersLink = `${location.origin}/e/${community}#/register`;
const loadDecoder = (): Promise<typeof import('../../doors/decoder.ts')> => import('../../doors/decoder.ts');

const LIVE_METHODS = ['in_person', 'video'] as const;
/** Canvassers work at the door. */
const offersVideo = rolesIn(usePlace().community.value).some((role) => role !== 'canvasser');
const method = ref<(typeof LIVE_METHODS)[number] | ''>('in_person');

const isScanning = ref(false);
const cameraProblem = shallowRef<Bilingual>();
const pendingOwner = shallowRef<Schema<'OwnerToCheck'> & { serial: string }>();
const heading = useTemplateRef<HTMLElement>('heading');
const { sending, problem, clear, key, send } = useForm();
/** The previous owner's phone may still be in front of the camera. */
let lastScanned = '';

async function lookUp(serial: string): Promise<void> {
  quiet();
  cameraProblem.value = undefined;
  const owner = await api.POST(`${ROUTE}/look`, { params: { path: { community } }, body: { serial } });
  pendingOwner.value = { ...owner, serial };

  await nextTick();
  heading.value?.focus();
  // On a phone, the tabs would push the buttons off the screen.
  heading.value?.scrollIntoView();
}

function readFrame(code: string | undefined): void {
  if (!code || code === lastScanned || sending.value) return;

  // Any other code is dropped, because it may be the credential on a slip.
  if (!SERIAL.test(code)) {
    cameraProblem.value = TEXTS.otherCode;
    return;
  }
  lastScanned = code;
  method.value = 'in_person';
  void send(() => lookUp(code));
}

function lookUpEnteredSerial(serial: string): void {
  method.value = isForReviewer ? 'video' : 'in_person';
  void send(() => lookUp(serial));
}

function toggleCamera(): void {
  isScanning.value = !isScanning.value;
  cameraProblem.value = undefined;
  lastScanned = '';
}

function reportNoCamera(): void {
  isScanning.value = false;
  cameraProblem.value = TEXTS.noCamera;
}

function startOver(): void {
  pendingOwner.value = undefined;
  clear();
}

const decide = (decision: 'confirm' | 'decline', serial: string): Promise<void> =>
  send(async () => {
    const body = { serial, method: method.value || 'in_person' } as const;
    const params = { path: { community }, header: key([decision, body]) };
    const { name } = await api.POST(`${ROUTE}/${decision}`, { params, body });
    startOver();
    tell(decision === 'confirm' ? TEXTS.confirmed(name) : TEXTS.declined);
  });
</script>

<template>
  <section v-if="pendingOwner" class="card owner-scanner">
    <h2 ref="heading" tabindex="-1">{{ t(TEXTS.isOwner) }}</h2>
    <p class="panel good centre owner-on-roll">
      <span>{{ t(TEXTS.onRoll) }}</span>
      <b>{{ t(room(pendingOwner.unit)) }}</b>
      <strong lang="zh-CN">{{ pendingOwner.name }}</strong>
      <span>{{ groupSerial(pendingOwner.serial) }}</span>
    </p>
    <p v-if="pendingOwner.owner_note" class="panel warn" role="alert">{{ t(pendingOwner.owner_note) }}</p>
    <ChoiceField
      v-if="offersVideo"
      v-model="method"
      class="inline"
      :label="t(TEXTS.method)"
      :choices="LIVE_METHODS.map((value) => ({ value, name: t(METHODS[value]) }))"
    />
    <p v-for="{ icon, text } in POINTS[method || 'in_person']" :key="text.en" class="row">
      <AppIcon :icon="icon" />{{ t(text) }}
    </p>
    <p class="note">
      <AppIcon :icon="Info" />{{ t(TEXTS.doNotDeliver) }}
    </p>
    <FormProblem :problem="problem" />
    <div class="decisions">
      <button type="button" class="button" :disabled="sending" @click="decide('decline', pendingOwner.serial)">
        {{ t(TEXTS.decline) }}
      </button>
      <button type="button" class="button main" :disabled="sending" @click="decide('confirm', pendingOwner.serial)">
        {{ t(TEXTS.confirm) }}
      </button>
    </div>
    <button type="button" class="quiet" @click="startOver">{{ t(TEXTS.cancel) }}</button>
  </section>
  <template v-else>
    <section class="card owner-scanner">
      <p>{{ t(TEXTS.how) }}</p>
      <p v-if="cameraProblem" class="panel warn" role="status">{{ t(cameraProblem) }}</p>
      <FormProblem :problem="problem" />
      <CameraView v-if="isScanning" :load-decoder="loadDecoder" @frame="readFrame" @failed="reportNoCamera" />
      <button type="button" class="button" :class="{ main: !isScanning }" @click="toggleCamera">
        <AppIcon :icon="ScanLine" />{{ t(isScanning ? TEXTS.stopScanning : TEXTS.scan) }}
      </button>
      <SerialForm :label="TEXTS.serial" :has-failed="problem !== undefined" @serial="lookUpEnteredSerial" />
      <FoldPart :title="t(TEXTS.ownersEntry)">
        <QrCode :text="ownersLink" :label="ownersLink" />
      </FoldPart>
      <OwnerChangeHelp :open="NOT_ON_ROLL.includes(problem?.code ?? '') || undefined" />
    </section>
    <slot />
  </template>
</template>
