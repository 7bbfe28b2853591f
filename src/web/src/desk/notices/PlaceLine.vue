<script setup lang="ts">
/**
 * One posting location of a notice. The photo stays in memory until its upload succeeds, because stairwells often have
 * no signal.
 */
import { onBeforeUnmount, ref, shallowRef } from 'vue';
import { randomKey, useForm } from '../../base/form.ts';
import type { Schema } from '../../base/query.ts';
import { COMMON_TEXTS } from '../../base/words.ts';
import { t } from '../../i18n/index.ts';
import { prepared } from '../../public/parts/photo.ts';
import { moment } from '../calendar.ts';
import { download } from '../client.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import { TEXTS as BOARD_TEXTS } from './board-words.ts';
import PhotoButton from './PhotoButton.vue';
import { sendPosting, type NoticePath } from './posting.ts';
import { TEXTS } from './words.ts';

const { path, paths, missing, place, last, canPost } = defineProps<{
  path: NoticePath;
  paths: readonly NoticePath[];
  missing: readonly NoticePath[];
  place: string;
  /** The latest posting record for this location. */
  last: Schema<'Posting'> | undefined;
  canPost: boolean;
  canDrop?: boolean;
  /** A missing notice is reported on its own page, because the others may still be there. */
  isRound: boolean;
}>();
const emit = defineEmits<{ recorded: []; drop: [] }>();
const { sending, problem, wrong, send } = useForm();

interface Photo {
  readonly file: Blob;
  readonly seen: 'hangs' | 'gone';
  readonly key: string;
}
const pendingPhoto = shallowRef<Photo>();

/** Shows which photo was recorded here, so that a mistake is noticed. */
const thumbnail = ref('');

/** Without a file, this repeats the upload that failed. */
const upload = (file?: File, seen: Photo['seen'] = 'hangs'): Promise<void> =>
  send(async () => {
    if (file) pendingPhoto.value = { file: await prepared(file), seen, key: randomKey() };
    const photo = pendingPhoto.value;
    if (!photo) return;

    const shown = missing.length > 0 ? missing : paths;
    await sendPosting(shown, { place, seen: photo.seen }, photo.file, photo.key);
    pendingPhoto.value = undefined;
    URL.revokeObjectURL(thumbnail.value);
    thumbnail.value = URL.createObjectURL(photo.file);
  });
defineExpose({ place, upload });

async function record(file?: File, seen?: Photo['seen']): Promise<void> {
  await upload(file, seen);
  if (!problem.value) emit('recorded');
}

const photoUrl = ref('');
const closePhoto = (): void => {
  URL.revokeObjectURL(photoUrl.value);
  photoUrl.value = '';
};

const viewPhoto = (): Promise<void> =>
  send(async () => {
    const { community, poll, notice } = path;
    const postings = `/api/v1/communities/${community}/polls/${poll}/notices/${notice}/postings`;
    photoUrl.value = URL.createObjectURL(await download(`${postings}/${last?.id ?? ''}/photo`));
  });
onBeforeUnmount(() => {
  closePhoto();
  URL.revokeObjectURL(thumbnail.value);
});
</script>

<template>
  <li>
    <img v-if="thumbnail" class="thumbnail" :src="thumbnail" :alt="t(TEXTS.photoOfNotice)" />
    <span class="place">
      <strong lang="zh-CN">{{ place }}</strong>
      <small v-if="last?.seen === 'hangs'">✓ {{ t(moment(last.at)) }}</small>
      <small v-else-if="last" class="complaint">✗ {{ t(TEXTS.isGone) }}</small>
    </span>
    <span v-if="sending" role="status">{{ t(pendingPhoto ? TEXTS.sending : COMMON_TEXTS.waiting) }}</span>
    <span v-else-if="canPost" class="picks">
      <template v-if="last?.seen === 'hangs'">
        <button type="button" class="small-button" @click="viewPhoto">
          {{ t(TEXTS.see) }}<span class="unseen" lang="zh-CN">
            {{ ' ' }}{{ place }}
          </span>
        </button>
        <PhotoButton :label="TEXTS.replace" :place="place" @chosen="record" />
        <PhotoButton v-if="!isRound" :label="TEXTS.gone" :place="place" camera @chosen="record($event, 'gone')" />
      </template>
      <template v-else>
        <PhotoButton :label="TEXTS.photo" :place="place" camera large @chosen="record" />
        <PhotoButton :label="TEXTS.album" :place="place" @chosen="record" />
        <button v-if="canDrop" type="button" class="small-button" @click="emit('drop')">
          {{ t(BOARD_TEXTS.drop) }}<span class="unseen" lang="zh-CN">
            {{ ' ' }}{{ place }}
          </span>
        </button>
      </template>
    </span>
    <p v-if="problem && !sending" class="complaint" role="alert">
      ✗ {{ wrong['at'] ?? problem.message }}
      <template v-if="pendingPhoto">
        {{ t(TEXTS.kept) }}
        <button type="button" class="small-button" @click="record()">{{ t(TEXTS.again) }}</button>
      </template>
    </p>
    <DialogFrame v-if="photoUrl" :heading="place" @close="closePhoto">
      <img class="seen" :src="photoUrl" :alt="t(TEXTS.photoOfNotice)" tabindex="0" />
    </DialogFrame>
  </li>
</template>
