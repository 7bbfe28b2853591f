<script setup lang="ts">
/** Shows a registration's photo or document. The browser holds it only while it is on the screen. */
import { ZoomIn } from 'lucide';
import { computed, nextTick, onBeforeUnmount, onMounted, ref, useTemplateRef } from 'vue';
import { size } from '../../base/figures.ts';
import { useForm } from '../../base/form.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery, type Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { download } from '../client.ts';
import { saveBytes } from '../file.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import { TEXTS } from './words.ts';

const { community, claim, file, name } = defineProps<{
  community: string;
  claim: string;
  file: Schema<'StoredFile'>;
  /** The display name, such as "Document 1". */
  name: string;
}>();
const emit = defineEmits<{ shown: [] }>();

const path = `/api/v1/communities/${community}/claims/${claim}/files/${file.id}`;
const isPhoto = file.media.startsWith('image/');
onMounted(() => isPhoto || emit('shown'));

let objectUrl = '';
let isGone = false;
/** Photos load immediately, while other documents are downloaded on request. */
const photo = useQuery(async () => {
  const bytes = isPhoto ? await download(path) : undefined;
  // The reviewer may have moved on during the download, and then nothing would revoke the URL.
  if (bytes && !isGone) objectUrl ||= URL.createObjectURL(bytes);
  return objectUrl;
});
onBeforeUnmount(() => {
  isGone = true;
  URL.revokeObjectURL(objectUrl);
});

const isEnlarged = ref(false);
const quarterTurns = ref(0);
const rotationClasses = computed(() => [`turn-${quarterTurns.value % 4}`, { turned: quarterTurns.value % 2 === 1 }]);

/** If the focus returned to the button, Enter would enlarge the photo again instead of approving it. */
const figure = useTemplateRef<HTMLElement>('figure');
async function shrink(): Promise<void> {
  isEnlarged.value = false;
  await nextTick();
  figure.value?.focus();
}

const { sending: saving, problem, send } = useForm();
const save = (): Promise<void> => send(async () => saveBytes(await download(path), `${name}.pdf`));
</script>

<template>
  <div v-if="!isPhoto">
    <button type="button" class="button" :disabled="saving" @click="save">
      {{ t(TEXTS.downloadPdf) }} ({{ size(file.bytes) }})</button>
    <p v-if="problem" class="complaint" role="alert">✗ {{ problem.message }}</p>
  </div>
  <figure v-else ref="figure" class="claim-picture" tabindex="-1">
    <AskedPart v-slot="{ value }" :asked="photo">
      <img :src="value" :alt="name" @load="$emit('shown')" @click="isEnlarged = true" />
      <span class="tag" aria-hidden="true">{{ name }}</span>
      <button type="button" class="small-button" @click="isEnlarged = true">
        <AppIcon :icon="ZoomIn" />{{ t(TEXTS.enlarge) }}
      </button>
      <DialogFrame v-if="isEnlarged" class="large" :heading="name" @close="shrink">
        <img :src="value" :alt="name" :class="rotationClasses" />
        <div class="actions">
          <button type="button" class="button" @click="quarterTurns += 1">{{ t(TEXTS.rotate) }}</button>
        </div>
      </DialogFrame>
    </AskedPart>
  </figure>
</template>
