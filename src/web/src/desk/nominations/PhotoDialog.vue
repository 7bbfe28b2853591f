<script setup lang="ts">
/** Adds or replaces the photo of a nominee who handed in a paper form. */
import { t } from '../../i18n/index.ts';
import PhotoPick from '../../public/parts/PhotoPick.vue';
import { useAction } from '../action.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import { tell } from '../told.ts';
import ChangeProblem from './ChangeProblem.vue';
import type { OpenNomination } from './nominations.ts';
import { sendPhoto } from './requests.ts';
import { TEXTS } from './words.ts';

const { path, version } = defineProps<OpenNomination & { heading: string }>();
const emit = defineEmits<{ done: [] }>();
const [upload, { sending, problem }] = useAction(async (photo: File) => {
  await sendPhoto(path, version, photo);

  tell(TEXTS.photoTaken);
  emit('done');
});
</script>

<template>
  <DialogFrame :heading="heading">
    <p v-if="nominee.reviews.length > 0" class="panel warn">{{ t(TEXTS.photoVoids) }}</p>
    <ChangeProblem :problem="problem" @stale="reload" />
    <div><PhotoPick camera="environment" :busy="sending" @picked="upload" /></div>
  </DialogFrame>
</template>
