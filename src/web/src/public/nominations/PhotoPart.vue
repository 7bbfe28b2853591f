<script setup lang="ts">
/** Uploads the nominee's photo and previews it locally. The server does not publish it before the review. */
import { onBeforeUnmount, ref } from 'vue';
import { useForm } from '../../base/form.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import UploadQueueNote from '../../base/parts/UploadQueueNote.vue';
import { t } from '../../i18n/index.ts';
import type { Kept } from '../parts/kept.ts';
import { prepared } from '../parts/photo.ts';
import PhotoPick from '../parts/PhotoPick.vue';
import { uploadPortrait } from './requests.ts';
import { W as TEXTS } from './words.ts';

const { kept } = defineProps<{ kept: Kept; isThere: boolean }>();
const emit = defineEmits<{ added: [] }>();
const { sending, problem, send } = useForm();
const previewUrl = ref('');

const add = (file: File): Promise<void> =>
  send(async () => {
    const resized = await prepared(file);
    await uploadPortrait(kept, resized);

    URL.revokeObjectURL(previewUrl.value);
    previewUrl.value = URL.createObjectURL(resized);
    emit('added');
  });
onBeforeUnmount(() => URL.revokeObjectURL(previewUrl.value));
</script>

<template>
  <p v-if="isThere" class="is-good" role="status"><b>✓ {{ t(TEXTS.photoThere) }}</b></p>
  <p v-else>{{ t(TEXTS.photoHint) }}</p>
  <img v-if="previewUrl" :src="previewUrl" :alt="t(TEXTS.photo)" class="taken" />
  <PhotoPick camera="user" :busy="sending" @picked="add" />
  <UploadQueueNote />
  <FormProblem :problem="problem" />
</template>
