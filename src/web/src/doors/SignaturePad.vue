<script setup lang="ts">
/** A signature on the glass, as a path of straight lines: a few kilobytes, and sharp on paper. */
import { say } from '../base/lang.ts';
import './pad.css';
import { T } from './words.ts';

const path = defineModel<string>({ required: true });
/** The box and the longest path that the service takes. */
const [WIDTH, HEIGHT, LONGEST] = [600, 300, 16_000];
/** Shorter moves are left out. */
const STEP = 4;
let pen: { x: number; y: number } | undefined;

function draw(event: PointerEvent): void {
  const begins = event.type === 'pointerdown';
  if (!event.isPrimary || event.buttons === 0) return;
  const box = (event.currentTarget as Element).getBoundingClientRect();
  const scale = (share: number, size: number): number => Math.round(Math.min(1, Math.max(0, share)) * size);
  const [x, y] = [
    scale((event.clientX - box.left) / box.width, WIDTH),
    scale((event.clientY - box.top) / box.height, HEIGHT),
  ];
  if (!begins && (!pen || Math.hypot(x - pen.x, y - pen.y) < STEP)) return;
  const from = begins || !pen ? { x, y } : pen;
  pen = { x, y };
  // A tap alone is no signature, and the service would refuse it, perhaps hours later.
  if (begins && !path.value) return;
  const longer = `${path.value}${begins || !path.value ? `M${from.x} ${from.y}` : ''}L${x} ${y}`;
  if (longer.length <= LONGEST) path.value = longer;
}
function lift(): void {
  pen = undefined;
}
</script>

<template>
  <p class="hint" aria-hidden="true">{{ say(T.signHere) }}</p>
  <svg
    class="pad"
    :viewBox="`0 0 ${WIDTH} ${HEIGHT}`"
    role="img"
    :aria-label="say(T.signHere)"
    @pointerdown="draw"
    @pointermove="draw"
    @pointerup="lift"
    @pointerleave="lift"
  >
    <path :d="path" />
  </svg>
  <button type="button" class="quiet" @click="path = ''">{{ say(T.signAgain) }}</button>
</template>
