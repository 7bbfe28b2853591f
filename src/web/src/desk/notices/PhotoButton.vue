<script setup lang="ts">
/** Takes or chooses a photo of one posting location. */
import { takeFiles } from '../../base/chosen-files.ts';
import { t, type Bilingual } from '../../i18n/index.ts';

defineProps<{ label: Bilingual; place: string; camera?: boolean; large?: boolean }>();
const emit = defineEmits<{ chosen: [photo: File] }>();
</script>

<template>
  <label class="file" :class="large ? 'button' : 'small-button'">
    {{ t(label) }}<input
      type="file"
      accept="image/*"
      :capture="camera ? 'environment' : undefined"
      :aria-label="`${t(label)} ${place}`"
      @change="takeFiles($event).forEach((photo) => emit('chosen', photo))"
    />
  </label>
</template>
