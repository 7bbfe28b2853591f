<script setup lang="ts">
/** Scans envelopes with a camera, a barcode reader or the keyboard. Each result is shown and played as a tone. */
import { ref, useId, useTemplateRef, watch } from 'vue';
import CameraView from '../../base/parts/CameraView.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { isClockDoubted } from '../client.ts';
import OwnerChangeHelp from '../owner-changes/OwnerChangeHelp.vue';
import { createFrameFilter } from './frame-filter.ts';
import type { PollPath } from './papers.ts';
import { useScans } from './scans.ts';
import { selectBox } from './select-box.ts';
import VerdictLine from './VerdictLine.vue';
import { ENVELOPES, SEALS, TEXTS } from './words.ts';

const { path, boxes } = defineProps<{
  path: PollPath;
  /** The confirmed boxes that are being emptied. There are none during voting. */
  boxes: readonly Schema<'BallotBox'>[];
}>();
const emit = defineEmits<{ recorded: [] }>();

const loadDecoder = (): Promise<typeof import('../../doors/decoder.ts')> => import('../../doors/decoder.ts');
const { verdicts, unsent, sendQueuedScans, add } = useScans(path, () => emit('recorded'));
const findNewSerial = createFrameFilter();

const id = useId();
const input = useTemplateRef<HTMLInputElement>('input');
const typedSerial = ref('');
const envelope = ref<Schema<'EnvelopeSeen'>>('sound');
const box = ref('');
const camera = ref<'off' | 'on' | 'failed'>('off');

watch(
  () => boxes,
  () => {
    box.value = selectBox(boxes, box.value);
  },
  { immediate: true },
);

// A barcode reader types into the focused field. Do not scroll, as that would hide the boxes above.
const focus = (): void => input.value?.focus({ preventScroll: true });
watch([input, envelope, box, camera, () => boxes.length], focus, { flush: 'post' });

function record(serial: string | undefined): void {
  // Some readers send Enter twice, and most camera frames show nothing new.
  if (!serial) return;

  add({ serial, envelope: envelope.value, box: box.value });
  // Reset the condition, or one damaged envelope would void all those scanned after it.
  envelope.value = 'sound';
}

function recordTyped(): void {
  record(typedSerial.value.trim());
  typedSerial.value = '';
  focus();
}
</script>

<template>
  <section class="card">
    <p><b>{{ t(TEXTS.sortFirst) }}</b></p>
    <div class="grid halves">
      <form @submit.prevent="recordTyped">
        <div class="side-by-side">
          <div v-if="boxes.length > 0" class="field">
            <label :for="`${id}-box`">{{ t(SEALS.from) }}</label>
            <select :id="`${id}-box`" v-model="box" lang="zh-CN">
              <option v-for="option in boxes" :key="option.box" :value="option.box">
                {{ option.box }}{{ option.seal?.late ? t(SEALS.lateMark) : '' }}
              </option>
            </select>
          </div>
          <div class="field">
            <label :for="`${id}-envelope`">{{ t(TEXTS.envelope) }}</label>
            <select :id="`${id}-envelope`" v-model="envelope">
              <option v-for="(name, value) in ENVELOPES" :key="value" :value="value">{{ t(name) }}</option>
            </select>
          </div>
        </div>
        <div class="field">
          <label :for="id">{{ t(TEXTS.scan) }}</label>
          <input
            :id="id"
            ref="input"
            v-model="typedSerial"
            type="text"
            maxlength="16"
            autocomplete="off"
            autocapitalize="characters"
            spellcheck="false"
          />
        </div>
        <p class="actions">
          <button type="submit" class="button">{{ t(TEXTS.record) }}</button>
          <button type="button" class="button" @click="camera = camera === 'on' ? 'off' : 'on'">
            {{ t(camera === 'on' ? TEXTS.stopCamera : TEXTS.startCamera) }}
          </button>
        </p>
      </form>
      <div>
        <CameraView
          v-if="camera === 'on'"
          class="envelope-camera"
          :load-decoder="loadDecoder"
          @frame="record(findNewSerial($event))"
          @failed="camera = 'failed'"
        />
        <p v-if="camera === 'failed'" class="panel warn" role="status">{{ t(TEXTS.noCamera) }}</p>
        <p v-if="unsent.length > 0" class="panel bad" role="alert">
          {{ t(isClockDoubted ? TEXTS.awaitsClock : TEXTS.unsent) }}{{ unsent.join(', ') }}
          <button type="button" class="small-button" @click="sendQueuedScans().then(focus)">
            {{ t(TEXTS.retry) }}
          </button>
        </p>
        <VerdictLine :verdict="unsent.length === 0 ? verdicts[0] : undefined" />
      </div>
    </div>
    <FoldPart
      v-if="verdicts.length > 1"
      :title="t(TEXTS.before)"
      :open="verdicts.slice(1).some(({ isRoutine }) => !isRoutine)"
    >
      <ul class="lines scan-history" tabindex="0">
        <li v-for="scan in verdicts.slice(1)" :key="scan.key" :class="{ complaint: !scan.good }">
          {{ scan.serial }}
          {{ scan.flat && t(scan.flat) }}
          {{ t((!scan.isRoutine && scan.advice) || scan.word) }}
        </li>
      </ul>
    </FoldPart>
    <OwnerChangeHelp />
  </section>
</template>
