<script lang="ts">
/**
 * The last stub scanned. It may still be in front of the camera after the visit is recorded, so it is ignored until it
 * has left the frame.
 */
let previous: string | undefined;
</script>

<script setup lang="ts">
/** Scans a stub or an owner's phone. Other QR codes are discarded immediately, as they may hold an owner's secret. */
import { shallowRef, watch } from 'vue';
import CameraView from '../base/parts/CameraView.vue';
import { COMMON_TEXTS } from '../base/words.ts';
import { TEXTS as CHECKS } from '../desk/checks/words.ts';
import { t, type Bilingual } from '../i18n/index.ts';
import { groupedSerial, readSerial } from '../vote/serial.ts';
import { useApplicant } from './applicant.ts';
import ApprovalScreen from './ApprovalScreen.vue';
import { loadDecoder } from './offline.ts';
import OnlineProblem from './OnlineProblem.vue';
import { goTo } from './place.ts';
import SerialForm from './SerialForm.vue';
import type { Round } from './storage.ts';
import { nameScanner, TEXTS } from './words.ts';

const { round } = defineProps<{ round: Round }>();
const emit = defineEmits<{ found: [] }>();

const OWNERS_CODE = /^\d{12}$/;

const complaint = shallowRef<Bilingual>();
const { applicant, sending, problem, lookUp } = useApplicant(round.community);
watch(applicant, () => emit('found'));
/** Each look-up is logged, so a refused code is not sent again with every frame. */
const scannedCode = shallowRef('');

function handleOwnersCode(code: string): void {
  if (code === scannedCode.value || sending.value) return;

  scannedCode.value = code;
  complaint.value = undefined;
  void lookUp(code);
}

function handleCode(text: string | undefined): void {
  if (text && round.takesChecks && OWNERS_CODE.test(text)) return handleOwnersCode(text);

  const serial = text && readSerial(text);
  if (serial && serial === previous) return;
  previous = serial;

  const home = serial && round.doors.find((candidate) => candidate.serial === groupedSerial(serial));
  if (home) goTo({ door: home.number });
  else if (text) complaint.value = serial ? TEXTS.unknown : TEXTS.secret;
}
</script>

<template>
  <ApprovalScreen v-if="applicant" :round="round" :applicant="applicant" :methods="['in_person']" />
  <template v-else>
    <h1>{{ t(nameScanner(round)) }}</h1>
    <OnlineProblem v-if="problem" :problem="problem" />
    <p v-else class="panel" :class="{ bad: complaint }" role="status">
      {{ t(complaint ?? (round.takesChecks ? TEXTS.aimEither : TEXTS.aim)) }}
    </p>
    <button v-if="problem?.code === 'offline' && scannedCode" type="button" class="button" @click="lookUp(scannedCode)">
      {{ t(COMMON_TEXTS.again) }}
    </button>
    <CameraView
      class="view camera"
      :load-decoder="loadDecoder"
      @frame="handleCode"
      @failed="complaint = TEXTS.noCamera"
    />
    <SerialForm v-if="round.takesChecks" :label="CHECKS.serial" :has-failed="problem !== undefined" @serial="lookUp" />
  </template>
</template>
