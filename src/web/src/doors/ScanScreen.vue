<script lang="ts">
/**
 * The last stub scanned. It may still be in front of the camera after the visit is recorded, so it is ignored until it
 * has left the frame.
 */
let previous: string | undefined;
</script>

<script setup lang="ts">
/** Finds a flat by scanning its stub. Other QR codes are discarded immediately, as they may hold an owner's secret. */
import { shallowRef } from 'vue';
import CameraView from '../base/parts/CameraView.vue';
import { t, type Bilingual } from '../i18n/index.ts';
import { groupedSerial, readSerial } from '../vote/serial.ts';
import type { Door } from './doors.ts';
import { loadDecoder } from './offline.ts';
import { goTo } from './place.ts';
import { TEXTS } from './words.ts';

const { doors } = defineProps<{ doors: readonly Door[] }>();
const complaint = shallowRef<Bilingual>();

function handleCode(text: string | undefined): void {
  const serial = text && readSerial(text);
  if (serial && serial === previous) return;
  previous = serial;

  const door = serial && doors.find((candidate) => candidate.serial === groupedSerial(serial));
  if (door) goTo({ door: door.number });
  else if (text) complaint.value = serial ? TEXTS.unknown : TEXTS.secret;
}
</script>

<template>
  <h1>{{ t(TEXTS.scan) }}</h1>
  <p class="panel" :class="{ bad: complaint }" role="status">{{ t(complaint ?? TEXTS.aim) }}</p>
  <CameraView class="view" :load-decoder="loadDecoder" @frame="handleCode" @failed="complaint = TEXTS.noCamera" />
</template>
