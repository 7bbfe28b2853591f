<script setup lang="ts">
/** Captures an on-screen signature as an SVG path, which takes a few kilobytes and prints sharply. */
import { t } from '../i18n/index.ts';
import './pad.css';
import { TEXTS } from './words.ts';

const path = defineModel<string>({ required: true });
/** The dimensions and the maximum path length must match the server's limits. */
const WIDTH = 600;
const HEIGHT = 300;
const MAX_PATH_LENGTH = 16_000;
/** Pointer movements shorter than this are ignored. */
const MIN_DISTANCE = 4;
let pen: { x: number; y: number } | undefined;

function draw(event: PointerEvent): void {
  const isNewStroke = event.type === 'pointerdown';
  if (!event.isPrimary || event.buttons === 0) return;

  const box = (event.currentTarget as Element).getBoundingClientRect();
  const scale = (share: number, size: number): number => Math.round(Math.min(1, Math.max(0, share)) * size);
  const x = scale((event.clientX - box.left) / box.width, WIDTH);
  const y = scale((event.clientY - box.top) / box.height, HEIGHT);
  if (!isNewStroke && (!pen || Math.hypot(x - pen.x, y - pen.y) < MIN_DISTANCE)) return;

  const from = isNewStroke || !pen ? { x, y } : pen;
  pen = { x, y };
  // A single tap is not a signature. The server would reject it, possibly hours later.
  if (isNewStroke && !path.value) return;

  const extendedPath = `${path.value}${isNewStroke || !path.value ? `M${from.x} ${from.y}` : ''}L${x} ${y}`;
  if (extendedPath.length <= MAX_PATH_LENGTH) path.value = extendedPath;
}

function lift(): void {
  pen = undefined;
}
</script>

<template>
  <p class="hint" aria-hidden="true">{{ t(TEXTS.signHere) }}</p>
  <svg
    class="pad"
    :viewBox="`0 0 ${WIDTH} ${HEIGHT}`"
    role="img"
    :aria-label="t(TEXTS.signHere)"
    @pointerdown="draw"
    @pointermove="draw"
    @pointerup="lift"
    @pointerleave="lift"
  >
    <path :d="path" />
  </svg>
  <button type="button" class="quiet" @click="path = ''">{{ t(TEXTS.signAgain) }}</button>
</template>
