<script setup lang="ts">
/** Shows the camera's picture and reports the QR code in each frame, for as long as it is mounted. */
import { onBeforeUnmount, onMounted, useTemplateRef } from 'vue';

interface Decoder {
  readonly decodePicture: (picture: ImageData) => string | undefined;
}

/** The decoder is large, so each page decides how to load it. */
const { loadDecoder } = defineProps<{ loadDecoder: () => Promise<Decoder> }>();
const emit = defineEmits<{ frame: [code: string | undefined]; failed: [] }>();

/** An old phone needs this time between two frames to respond to a tap. */
const PAUSE_MS = 120;

const video = useTemplateRef<HTMLVideoElement>('video');
let isShown = true;

async function scan(): Promise<void> {
  const view = video.value;
  const context = document.createElement('canvas').getContext('2d', { willReadFrequently: true });
  if (!view || !context) throw new Error('no canvas');

  const { decodePicture } = await loadDecoder();
  const stream = await navigator.mediaDevices.getUserMedia({ video: { facingMode: 'environment', width: 960 } });
  try {
    view.srcObject = stream;
    if (isShown) await view.play();
    while (isShown) {
      const { videoWidth: width, videoHeight: height } = view;
      if (width > 0) {
        Object.assign(context.canvas, { width, height });
        context.drawImage(view, 0, 0);
        emit('frame', decodePicture(context.getImageData(0, 0, width, height)));
      }
      await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
    }
  } finally {
    for (const track of stream.getTracks()) track.stop();
  }
}

onMounted(() => scan().catch(() => emit('failed')));
onBeforeUnmount(() => (isShown = false));
</script>

<template>
  <video ref="video" muted playsinline aria-hidden="true"></video>
</template>
