<script setup lang="ts">
/** Uploads the photos of a form that has just arrived. If one fails, only the remaining photos are sent again. */
import { useForm } from '../../base/form.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import UploadQueueNote from '../../base/parts/UploadQueueNote.vue';
import { deletePhoto, loadPhoto } from '../../base/photo-store.ts';
import { bilingual, t } from '../../i18n/index.ts';
import FocusedHeading from '../parts/FocusedHeading.vue';
import { splitIds } from './held-photos.ts';
import type { SentForm } from './sent.ts';

const { sent, upload } = defineProps<{
  sent: SentForm;
  /** Must be safe to repeat. `position` is the number of photos that were uploaded before this one. */
  upload: (photo: Blob, position: number) => Promise<unknown>;
}>();
const emit = defineEmits<{ change: [SentForm] }>();

const TEXTS = {
  uploading: bilingual('正在传照片…', 'Sending your photos…'),
  stay: bilingual('请不要关掉这一页。', 'Please keep this page open.'),
  failed: bilingual('表收到了，照片没传上去', 'Your form arrived, but a photo did not'),
  noNeedToRepeat: bilingual('不用重新填表。', 'You do not need to fill in the form again.'),
  retry: bilingual('再传一次照片', 'Send the photo again'),
  skip: bilingual('这张不传了', 'Leave this photo out'),
};

const { problem, send } = useForm();
const queue = splitIds(sent.unsentPhotos);
let { uploadedCount } = sent;

function dropFirst(): void {
  void deletePhoto(queue.shift() ?? '');
  emit('change', { ...sent, unsentPhotos: queue.join(' '), uploadedCount });
}

const uploadAll = (): Promise<void> =>
  send(async () => {
    for (const id of [...queue]) {
      const photo = await loadPhoto(id);
      if (photo) {
        await upload(photo, uploadedCount);
        uploadedCount += 1;
      }
      dropFirst();
    }
  });

function skip(): void {
  dropFirst();
  void uploadAll();
}

void uploadAll();
</script>

<template>
  <template v-if="problem">
    <FocusedHeading>{{ t(TEXTS.failed) }}</FocusedHeading>
    <p>{{ t(TEXTS.noNeedToRepeat) }}</p>
    <FormProblem :problem="problem" />
    <p class="centre"><button type="button" class="quiet" @click="skip">{{ t(TEXTS.skip) }}</button></p>
    <div class="foot"><button type="button" class="button main" @click="uploadAll">{{ t(TEXTS.retry) }}</button></div>
  </template>
  <template v-else>
    <FocusedHeading>{{ t(TEXTS.uploading) }}</FocusedHeading>
    <p role="status">{{ t(TEXTS.stay) }}</p>
    <UploadQueueNote />
  </template>
</template>
