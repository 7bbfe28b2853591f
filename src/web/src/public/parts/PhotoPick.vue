<script setup lang="ts">
/** Takes a photo with the camera, or one that is there already. The input itself stays in the page, so that the keyboard reaches it. */
import { Camera, Image } from 'lucide';
import { useId } from 'vue';
import { said } from '../../audit/said.ts';
import { takeFiles } from '../../base/chosen-files.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';

const { camera, papers = false, busy = false, takeLabel = '' } = defineProps<{
  /** Which camera a phone opens. */
  camera: 'user' | 'environment';
  /** Whether PDF is taken too. */
  papers?: boolean;
  busy?: boolean;
  /** The camera button's label. With it, both buttons have icons and short labels, to fit side by side. */
  takeLabel?: string;
}>();
const emit = defineEmits<{ picked: [File] }>();
const id = useId();
const W = {
  take: said('拍照', 'Take a photo'),
  choose: said('从相册或文件中选', 'Choose a photo or a file'),
  chooseOnly: said('从相册中选', 'Choose a photo'),
  chooseShort: said('从相册选', 'Choose'),
  busy: said('正在上传…', 'Uploading…'),
};
function pick(event: Event): void {
  const [file] = takeFiles(event);
  if (file) emit('picked', file);
}
</script>

<template>
  <p v-if="busy" role="status">{{ say(W.busy) }}</p>
  <div v-else class="picks" :class="{ pair: takeLabel }">
    <input :id="`${id}-take`" class="unseen" type="file" accept="image/*" :capture="camera" @change="pick" />
    <label :for="`${id}-take`" class="button"><AppIcon v-if="takeLabel" :icon="Camera" />{{ takeLabel || say(W.take) }}</label>
    <input :id="`${id}-choose`" class="unseen" type="file" :accept="papers ? 'image/*,application/pdf' : 'image/*'" @change="pick" />
    <label :for="`${id}-choose`" class="button"><AppIcon v-if="takeLabel" :icon="Image" />{{ say(takeLabel ? W.chooseShort : papers ? W.choose : W.chooseOnly) }}</label>
  </div>
</template>
