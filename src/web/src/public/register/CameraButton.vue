<script setup lang="ts">
/** Takes the ID photo. The demo draws a sample instead, because nothing in it is private. */
import { Camera } from 'lucide';
import { useId } from 'vue';
import { takeFiles } from '../../base/chosen-files.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import { service } from '../../base/service.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { drawSample } from './photo.ts';
import type { Registration } from './registry.ts';

const { registration, isMain } = defineProps<{
  registration: Registration;
  label: Bilingual;
  isMain?: boolean;
  /** Opens the phone's pictures instead of its camera. */
  usesGallery?: boolean;
}>();
const emit = defineEmits<{ taken: [Blob] }>();

const SAMPLE = bilingual('用示例照片', 'Use a sample photo');
const id = useId();
const style = isMain ? 'button main' : 'quiet';

const useSample = async (): Promise<void> => emit('taken', await drawSample(registration));

function pick(event: Event): void {
  const [file] = takeFiles(event);
  if (file) emit('taken', file);
}
</script>

<template>
  <template v-if="!service.demo">
    <input
      :id="id"
      class="unseen"
      type="file"
      accept="image/*"
      :capture="usesGallery ? undefined : 'environment'"
      @change="pick"
    />
    <label :for="id" :class="style">
      <AppIcon v-if="isMain" :icon="Camera" />{{ t(label) }}
    </label>
  </template>
  <button v-else-if="isMain" type="button" :class="style" @click="useSample">
    <AppIcon :icon="Camera" />{{ t(SAMPLE) }}
  </button>
</template>
