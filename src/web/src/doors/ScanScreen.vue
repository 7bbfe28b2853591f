<script lang="ts">
/**
 * The stub that was read last. It is still before the camera when its door is done, so it counts again only after it
 * was out of sight.
 */
let previous: string | undefined;
</script>

<script setup lang="ts">
/** Finds a door by the code on its stub. Any other code is dropped at once: it may be an owner's secret. */
import { onBeforeUnmount, onMounted, shallowRef, useTemplateRef } from 'vue';
import type { Said } from '../audit/said.ts';
import { say } from '../base/lang.ts';
import { groupedSerial, readSerial } from '../vote/serial.ts';
import type { Door } from './doors.ts';
import { loadDecoder } from './offline.ts';
import { goTo } from './place.ts';
import { T } from './words.ts';

const { doors } = defineProps<{ doors: readonly Door[] }>();
const video = useTemplateRef<HTMLVideoElement>('video');
const complaint = shallowRef<Said>();
/** Milliseconds between two pictures, in which an old phone can answer a tap. */
const PAUSE = 120;
let isShown = true;

function take(text: string | undefined): void {
  const serial = text && readSerial(text);
  if (serial && serial === previous) return;
  previous = serial;
  const door = serial && doors.find((own) => own.serial === groupedSerial(serial));
  if (door) goTo({ door: door.number });
  else if (text) complaint.value = serial ? T.unknown : T.secret;
}

async function scan(): Promise<void> {
  const [view, brush] = [video.value, document.createElement('canvas').getContext('2d', { willReadFrequently: true })];
  if (!view || !brush) throw new Error('no canvas');
  const { decodePicture } = await loadDecoder();
  const stream = await navigator.mediaDevices.getUserMedia({ video: { facingMode: 'environment', width: 960 } });
  try {
    view.srcObject = stream;
    if (isShown) await view.play();
    while (isShown) {
      const { videoWidth: width, videoHeight: height } = view;
      if (width > 0) {
        Object.assign(brush.canvas, { width, height });
        brush.drawImage(view, 0, 0);
        take(decodePicture(brush.getImageData(0, 0, width, height)));
      }
      await new Promise((resolve) => setTimeout(resolve, PAUSE));
    }
  } finally {
    for (const track of stream.getTracks()) track.stop();
  }
}
onMounted(() => scan().catch(() => (complaint.value = T.noCamera)));
onBeforeUnmount(() => (isShown = false));
</script>

<template>
  <h1>{{ say(T.scan) }}</h1>
  <p class="panel" :class="{ bad: complaint }" role="status">{{ say(complaint ?? T.aim) }}</p>
  <video ref="video" class="view" muted playsinline aria-hidden="true"></video>
</template>
