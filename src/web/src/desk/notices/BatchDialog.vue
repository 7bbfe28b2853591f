<script setup lang="ts">
/** Uploads photos of several notice boards. The user assigns a location to each, and they are sent one at a time. */
import { computed, onBeforeUnmount, ref } from 'vue';
import { randomKey, useForm } from '../../base/form.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import { t } from '../../i18n/index.ts';
import { prepared } from '../../public/parts/photo.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import { DESK_TEXTS } from '../words.ts';
import { matchPlaces } from './match.ts';
import { sendPosting, type Board } from './posting.ts';
import { sendPhotos, TEXTS } from './words.ts';

const { files, boards } = defineProps<{ files: readonly File[]; boards: readonly Board[] }>();
const emit = defineEmits<{ close: [] }>();

const places = boards.map(({ place }) => place);
// Sort the photos by the time they were taken, which follows the photographer's route from board to board.
const sorted = [...files].sort((one, other) => one.lastModified - other.lastModified);
const suggestedPlaces = matchPlaces(
  sorted.map(({ name }) => name),
  places,
);

const photos = ref(
  sorted.map((file, index) => ({
    file,
    picture: URL.createObjectURL(file),
    place: suggestedPlaces[index] ?? '',
    sent: false,
  })),
);
onBeforeUnmount(() => photos.value.forEach(({ picture }) => URL.revokeObjectURL(picture)));

const pendingPhotos = computed(() => photos.value.filter(({ place, sent }) => place && !sent));
const { sending, problem, send } = useForm();

const sendAll = (): Promise<void> =>
  send(async () => {
    for (const photo of pendingPhotos.value) {
      const { place, file } = photo;
      const paths = boards.find((board) => board.place === place)?.missing ?? [];
      await sendPosting(paths, { place, seen: 'hangs' }, await prepared(file), randomKey());
      photo.sent = true;
    }
    emit('close');
  });
</script>

<template>
  <DialogFrame :heading="t(TEXTS.batch)" :hint="t(TEXTS.batchCheck)" :stays="sending" wide @close="$emit('close')">
    <ul class="batch">
      <li v-for="photo in photos" :key="photo.picture">
        <img :src="photo.picture" :alt="t(TEXTS.photoOfNotice)" loading="lazy" />
        <p v-if="photo.sent" class="is-good" lang="zh-CN">✓ {{ photo.place }}</p>
        <label v-else class="field">
          <small>{{ photo.file.name }}</small>
          <select v-model="photo.place" :disabled="sending">
            <option value="">{{ t(TEXTS.skip) }}</option>
            <option v-for="place in places" :key="place" lang="zh-CN">{{ place }}</option>
          </select>
        </label>
      </li>
    </ul>
    <FormProblem :problem="problem" />
    <div class="actions">
      <button type="button" class="button main" :disabled="sending || pendingPhotos.length === 0" @click="sendAll">
        {{ t(sending ? TEXTS.sending : sendPhotos(pendingPhotos.length)) }}
      </button>
      <button type="button" class="button" :disabled="sending" @click="$emit('close')">
        {{ t(DESK_TEXTS.cancel) }}
      </button>
    </div>
  </DialogFrame>
</template>
