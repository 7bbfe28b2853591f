<script setup lang="ts">
/**
 * Scans another trustee's digits. It uses the live camera and takes no files, because a forwarded picture does not show
 * whose screen it came from.
 */
import { ScanLine } from 'lucide';
import { ref } from 'vue';
import CameraView from '../../base/parts/CameraView.vue';
import { decodePicture } from '../../doors/decoder.ts';
import IconButton from '../../guide/IconButton.vue';
import StatusNote from '../../guide/StatusNote.vue';
import { t, type Bilingual } from '../../i18n/index.ts';
import { judgeScan } from '../../participants/digits.ts';
import { SCAN_PROBLEMS, TEXTS } from '../words.ts';

const { digest, own, speaker } = defineProps<{
  digest: string;
  /** This trustee's number. */
  own: number;
  /** The number of the trustee to scan. Without it, any other trustee will do. */
  speaker?: number;
  label: Bilingual;
}>();
const emit = defineEmits<{ same: [] }>();
const isScanning = defineModel<boolean>('scanning', { default: false });
const problem = ref<Bilingual>();

const loadDecoder = (): Promise<{ decodePicture: typeof decodePicture }> => Promise.resolve({ decodePicture });

function start(): void {
  problem.value = undefined;
  isScanning.value = true;
}

function stop(reason?: Bilingual): void {
  problem.value = reason;
  isScanning.value = false;
}

function bringIntoView({ target }: Event): void {
  if (target instanceof Element) target.scrollIntoView({ block: 'center' });
}

function compare(code: string | undefined): void {
  if (!code) return;

  const verdict = judgeScan(code, digest, own, speaker);
  stop(verdict === 'same' ? undefined : SCAN_PROBLEMS[verdict]);
  if (verdict === 'same') emit('same');
}
</script>

<template>
  <div>
    <template v-if="isScanning">
      <p role="status"><strong>{{ t(label) }}</strong></p>
      <CameraView
        class="camera"
        :load-decoder="loadDecoder"
        @playing="bringIntoView"
        @frame="compare"
        @failed="stop(TEXTS.noCamera)"
      />
      <button type="button" class="button" @click="stop()">{{ t(TEXTS.stopScan) }}</button>
    </template>
    <IconButton v-else class="main" :icon="ScanLine" :label="label" @click="start" />
    <StatusNote v-if="problem" tone="bad" :text="problem" role="alert" />
  </div>
</template>
