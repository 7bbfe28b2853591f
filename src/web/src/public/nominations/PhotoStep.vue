<script setup lang="ts">
/** The final step of a nomination. It comes before the receipt, because users stop once they read "received". */
import { onMounted, ref, useTemplateRef } from 'vue';
import { t } from '../../i18n/index.ts';
import type { Kept } from '../parts/kept.ts';
import PhotoPart from './PhotoPart.vue';
import { W as TEXTS } from './words.ts';

defineProps<{ kept: Kept }>();
defineEmits<{ finished: [] }>();
const hasPhoto = ref(false);
const heading = useTemplateRef<HTMLElement>('heading');
onMounted(() => heading.value?.focus());
</script>

<template>
  <h2 ref="heading" tabindex="-1">{{ t(TEXTS.lastStep) }}</h2>
  <div class="card"><PhotoPart :kept="kept" :is-there="hasPhoto" @added="hasPhoto = true" /></div>
  <div class="foot">
    <button type="button" class="button" :class="{ main: hasPhoto }" @click="$emit('finished')">
      {{ t(hasPhoto ? TEXTS.finish : TEXTS.photoLater) }}
    </button>
  </div>
</template>
