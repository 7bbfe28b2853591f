<script setup lang="ts">
/** Uploads the photos of a form that has just arrived. If one fails, only the remaining photos are sent again. */
import { ref } from 'vue';
import { DRAFT_LIFE_MS } from '../../base/draft.ts';
import { useForm } from '../../base/form.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import UploadQueueNote from '../../base/parts/UploadQueueNote.vue';
import { deletePhoto, deletePhotosBefore, loadPhoto } from '../../base/photo-store.ts';
import { bilingual, t } from '../../i18n/index.ts';
import FocusedHeading from '../parts/FocusedHeading.vue';
import { splitIds } from './held-photos.ts';
import type { SentForm } from './sent.ts';

const { sent, upload, countStored } = defineProps<{
  sent: SentForm;
  upload: (photo: Blob) => Promise<unknown>;
  /** Asks the server how many photos it has. Needed unless `upload` is safe to repeat. */
  countStored?: () => Promise<number>;
}>();
const emit = defineEmits<{ change: [SentForm] }>();

const TEXTS = {
  uploading: bilingual('正在传照片…', 'Sending your photos…'),
  stay: bilingual('请不要关掉这一页。', 'Please keep this page open.'),
  failed: bilingual('表收到了，照片没传上去', 'Your form arrived, but a photo did not'),
  noNeedToRepeat: bilingual('不用重新填表。', 'You do not need to fill in the form again.'),
  retry: bilingual('再传一次照片', 'Send the photo again'),
  skip: bilingual('这张不传了', 'Leave this photo out'),
  lost: bilingual(
    '有一张照片没能保存下来。不用重新填表，请在下一页查看，缺的照片再补传。',
    'A photo is no longer saved here. Check your form on the next page, and add the photo if it is missing.',
  ),
  goOn: bilingual('知道了', 'Continue'),
};

const { problem, send } = useForm();
const isLost = ref(false);
const queue = splitIds(sent.unsentPhotos);
let { uploadedCount, isCountInDoubt } = sent;

const saveProgress = (): void =>
  emit('change', { ...sent, unsentPhotos: queue.join(' '), uploadedCount, isCountInDoubt });

function dropFirst(): void {
  void deletePhoto(queue.shift() ?? '');
  saveProgress();
}

/** Whether the first photo of the queue is on the server, because only the response to an earlier attempt was lost. */
async function hasArrived(): Promise<boolean> {
  const storedCount = (await countStored?.()) ?? uploadedCount;
  if (isCountInDoubt) {
    uploadedCount = storedCount;
    isCountInDoubt = false;
    saveProgress();
  }
  return storedCount > uploadedCount;
}

const uploadAll = (): Promise<void> =>
  send(async () => {
    isLost.value = false;
    // A portrait that arrived days later would restart a review that is over.
    await deletePhotosBefore(Date.now() - DRAFT_LIFE_MS);

    for (const id of [...queue]) {
      if (!(await hasArrived())) {
        const photo = await loadPhoto(id);
        if (!photo) {
          isLost.value = true;
          return;
        }
        await upload(photo);
      }
      uploadedCount += 1;
      dropFirst();
    }
  });

function skip(): void {
  isCountInDoubt = true;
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
  <template v-else-if="isLost">
    <FocusedHeading>{{ t(TEXTS.failed) }}</FocusedHeading>
    <p>{{ t(TEXTS.lost) }}</p>
    <div class="foot"><button type="button" class="button main" @click="skip">{{ t(TEXTS.goOn) }}</button></div>
  </template>
  <template v-else>
    <FocusedHeading>{{ t(TEXTS.uploading) }}</FocusedHeading>
    <p role="status">{{ t(TEXTS.stay) }}</p>
    <UploadQueueNote />
  </template>
</template>
