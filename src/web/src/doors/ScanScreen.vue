<script lang="ts">
/**
 * The stub that was read last. It is still before the camera when its door is done, so it counts again only after it
 * was out of sight.
 */
let previous: string | undefined;
</script>

<script setup lang="ts">
/** Finds a door by the code on its stub. Any other code is dropped at once: it may be an owner's secret. */
import { shallowRef } from 'vue';
import type { Said } from '../audit/said.ts';
import { say } from '../base/lang.ts';
import CameraView from '../base/parts/CameraView.vue';
import { groupedSerial, readSerial } from '../vote/serial.ts';
import type { Door } from './doors.ts';
import { loadDecoder } from './offline.ts';
import { goTo } from './place.ts';
import { T } from './words.ts';

const { doors } = defineProps<{ doors: readonly Door[] }>();
const complaint = shallowRef<Said>();

function take(text: string | undefined): void {
  const serial = text && readSerial(text);
  if (serial && serial === previous) return;
  previous = serial;
  const door = serial && doors.find((own) => own.serial === groupedSerial(serial));
  if (door) goTo({ door: door.number });
  else if (text) complaint.value = serial ? T.unknown : T.secret;
}
</script>

<template>
  <h1>{{ say(T.scan) }}</h1>
  <p class="panel" :class="{ bad: complaint }" role="status">{{ say(complaint ?? T.aim) }}</p>
  <CameraView class="view" :load-decoder="loadDecoder" @frame="take" @failed="complaint = T.noCamera" />
</template>
