<script setup lang="ts">
/** Scans envelopes with a camera, a barcode reader or the keyboard. Each result is shown and played as a tone. */
import { computed, onBeforeUnmount, onMounted, ref, useId, useTemplateRef, watch } from 'vue';
import CodeField from '../../base/CodeField.vue';
import CameraView from '../../base/parts/CameraView.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { groupedSerial, readSerial } from '../../vote/serial.ts';
import { isClockDoubted } from '../client.ts';
import OwnerChangeHelp from '../owner-changes/OwnerChangeHelp.vue';
import type { PollPath } from '../parts/place.ts';
import DisputeOffer from './DisputeOffer.vue';
import { createFrameFilter } from './frame-filter.ts';
import { isTextInput, useReader } from './reader.ts';
import { SCAN, SURPLUS } from './scan-words.ts';
import { useScans } from './scans.ts';
import { selectBox } from './select-box.ts';
import SurplusQuestion from './SurplusQuestion.vue';
import VerdictLine from './VerdictLine.vue';
import { refuse, type Condition, type Verdict } from './verdicts.ts';
import { ENVELOPES, SEALS, TEXTS } from './words.ts';

const { path, boxes } = defineProps<{
  path: PollPath;
  /** The confirmed boxes that are being emptied. There are none during voting. */
  boxes: readonly Schema<'BallotBox'>[];
}>();
const emit = defineEmits<{ recorded: [] }>();

/** The lists are always open, because a system's drop-down list swallows a scan. */
const LIST_ROWS = Object.keys(ENVELOPES).length;

const id = useId();
const input = useTemplateRef<Pick<HTMLElement, 'focus'>>('input');
const typedSerial = ref('');
const envelope = ref<Condition>('sound');
const box = ref('');
const camera = ref<'off' | 'on' | 'failed'>('off');

const loadDecoder = (): Promise<typeof import('../../doors/decoder.ts')> => import('../../doors/decoder.ts');
const findNewSerial = createFrameFilter();
const { verdicts, sending, unsent, surplus, takeSurplus, sendQueuedScans, show, add } = useScans(path, {
  onRecorded: () => emit('recorded'),
  onRefused(condition) {
    if (envelope.value === 'sound') envelope.value = condition;
  },
});
const latest = computed(() => (unsent.value.length === 0 ? verdicts.value[0] : undefined));

watch(
  () => boxes,
  () => {
    box.value = selectBox(boxes, box.value);
  },
  { immediate: true },
);

// After a key or a change of window, a scan may have gone astray, and the last verdict must not seem to answer it.
const hasMovedOn = ref(false);
const moveOn = (): void => void (hasMovedOn.value = true);
onMounted(() => window.addEventListener('blur', moveOn));
onBeforeUnmount(() => window.removeEventListener('blur', moveOn));
watch(latest, () => (hasMovedOn.value = false));

// Do not scroll, as that would hide the boxes above.
const focus = (): void => input.value?.focus({ preventScroll: true });
function focusUnlessTyping(): void {
  if (!isTextInput(document.activeElement)) focus();
}
onMounted(focusUnlessTyping);
watch([camera, () => boxes.length], focusUnlessTyping, { flush: 'post' });

function record(serial: string | undefined): void {
  // Most camera frames show nothing new.
  if (!serial) return;

  add({ serial, envelope: envelope.value, box: box.value });
  // Reset the condition, or one damaged envelope would void all those scanned after it.
  envelope.value = 'sound';
}

function recordTyped(): void {
  const typed = typedSerial.value.trim();
  const serial = readSerial(typed);
  if (serial) record(groupedSerial(serial));
  else if (typed) show(refuse(typed, SCAN.mistyped));

  typedSerial.value = '';
  focus();
}

function recordOnTab(event: KeyboardEvent): void {
  if (!typedSerial.value) return;

  event.preventDefault();
  recordTyped();
}

useReader({
  fieldId: id,
  onKey: moveOn,
  onScan(serial) {
    typedSerial.value = '';
    if (serial) return record(serial);

    show(refuse('', SCAN.unreadable));
    focus();
  },
});

function moveSurplus(name: string): void {
  box.value = name;
  for (const scan of takeSurplus()) add({ serial: scan.serial, envelope: scan.envelope, box: name });

  envelope.value = 'sound';
  focus();
}

function awaitRaise(name: string): void {
  box.value = name;
  for (const { serial, flat } of takeSurplus()) show({ ...refuse(serial, SURPLUS.scanAgain), flat });
  emit('recorded');
}

function finishReport(verdict: Verdict): void {
  envelope.value = 'sound';
  show(verdict);
  emit('recorded');
}
</script>

<template>
  <section class="card">
    <p><b>{{ t(TEXTS.sortFirst) }}</b></p>
    <div class="grid halves">
      <form @submit.prevent="recordTyped">
        <div class="side-by-side scan-choices" @pointerdown="moveOn">
          <div v-if="boxes.length > 0" class="field">
            <label :for="`${id}-box`">{{ t(SEALS.from) }}</label>
            <select :id="`${id}-box`" v-model="box" :size="Math.max(2, Math.min(boxes.length, LIST_ROWS))" lang="zh-CN">
              <option v-for="option in boxes" :key="option.box" :value="option.box">
                {{ option.box }}{{ option.seal?.late ? t(SEALS.lateMark) : '' }}
              </option>
            </select>
          </div>
          <div class="field">
            <label :for="`${id}-envelope`">{{ t(TEXTS.envelope) }}</label>
            <select :id="`${id}-envelope`" v-model="envelope" :size="LIST_ROWS">
              <option v-for="(name, value) in ENVELOPES" :key="value" :value="value">{{ t(name) }}</option>
            </select>
          </div>
        </div>
        <CodeField
          ref="input"
          v-model="typedSerial"
          :input-id="id"
          :label="t(TEXTS.scan)"
          :most="16"
          optional
          @keydown.tab.exact="recordOnTab"
        />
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
        <VerdictLine :verdict="latest" :is-past="sending || hasMovedOn || typedSerial !== ''">
          <p v-if="latest?.isRefused && envelope !== 'sound'"><b>{{ t(SCAN.stillChosen(ENVELOPES[envelope])) }}</b></p>
          <DisputeOffer
            v-if="latest?.wasValid"
            :key="latest.key"
            :path="path"
            :serial="latest.serial"
            :chosen="latest.envelope"
            @reported="finishReport"
          />
          <SurplusQuestion
            v-if="surplus.length > 0"
            :path="path"
            :boxes="boxes"
            :scans="surplus"
            @moved="moveSurplus"
            @raised="awaitRaise"
          />
        </VerdictLine>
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
