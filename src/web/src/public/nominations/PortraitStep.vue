<script setup lang="ts">
/** Lets the nominee choose a photo before the form is submitted. */
import { UserRound } from 'lucide';
import { computed } from 'vue';
import AppIcon from '../../base/parts/AppIcon.vue';
import { t } from '../../i18n/index.ts';
import PhotoPick from '../parts/PhotoPick.vue';
import type { HeldPhotos } from '../steps/held-photos.ts';
import { STEP_TEXTS } from '../steps/words.ts';
import { TEXTS } from './form-words.ts';
import { W as NOMINATION_TEXTS } from './words.ts';

const { photos } = defineProps<{ photos: HeldPhotos; hasEarlierPhoto: boolean }>();
const emit = defineEmits<{ skip: [] }>();
const portrait = computed(() => photos.list[0]);

function skip(id: string): void {
  photos.remove(id);
  emit('skip');
}
</script>

<template>
  <img v-if="portrait" class="face portrait" :src="portrait.url" :alt="t(NOMINATION_TEXTS.photo)" />
  <span v-else class="face portrait"><AppIcon :icon="UserRound" /></span>
  <p v-if="photos.complaint" class="panel bad" role="alert">{{ t(photos.complaint) }}</p>
  <PhotoPick camera="user" :take-label="t(portrait ? TEXTS.retake : STEP_TEXTS.takePhoto)" @picked="photos.add" />
  <p v-if="portrait" class="centre">
    <button type="button" class="quiet" @click="skip(portrait.id)">
      {{ t(hasEarlierPhoto ? TEXTS.keepPhoto : STEP_TEXTS.withoutPhoto) }}
    </button>
  </p>
</template>
