<script setup lang="ts">
/** Shows a photo or document attached to an owner registration. */
import { computed, onBeforeUnmount, ref } from 'vue';
import { size } from '../../base/figures.ts';
import { useForm } from '../../base/form.ts';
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
  file: Schema<'KeptFile'>;
  /** The display name, such as "Photo 1". */
  name: string;
}>();

const path = `/api/v1/communities/${community}/claims/${claim}/files/${file.id}`;
const isPhoto = file.media.startsWith('image/');
let objectUrl = '';
/** Photos load immediately, while other documents are downloaded on request. */
const photo = useQuery(async () => (isPhoto ? (objectUrl = URL.createObjectURL(await download(path))) : ''));
onBeforeUnmount(() => URL.revokeObjectURL(objectUrl));

const isEnlarged = ref(false);
const quarterTurns = ref(0);
const rotationClasses = computed(() => [`turn-${quarterTurns.value % 4}`, { turned: quarterTurns.value % 2 === 1 }]);

const { sending: saving, problem, send } = useForm();
const save = (): Promise<void> => send(async () => saveBytes(await download(path), `${name}.pdf`));
</script>

<template>
  <template v-if="!isPhoto">
    <button type="button" class="button" :disabled="saving" @click="save">
      {{ t(TEXTS.downloadPdf) }} ({{ size(file.bytes) }})</button>
    <p v-if="problem" class="complaint" role="alert">✗ {{ problem.message }}</p>
  </template>
  <AskedPart v-else v-slot="{ value }" :asked="photo">
    <button type="button" class="photo" :aria-label="`${name}: ${t(TEXTS.enlarge)}`" @click="isEnlarged = true">
      <img :src="value" alt="" />
    </button>
    <DialogFrame v-if="isEnlarged" class="large" :heading="name" @close="isEnlarged = false">
      <img :src="value" :alt="name" :class="rotationClasses" />
      <div class="actions">
        <button type="button" class="button" @click="quarterTurns += 1">{{ t(TEXTS.rotate) }}</button>
      </div>
    </DialogFrame>
  </AskedPart>
</template>
