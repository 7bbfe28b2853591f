<script setup lang="ts">
/** A button that uploads files to an empty folder, or opens the folder once it has files. */
import { Paperclip, Upload } from 'lucide';
import { ref } from 'vue';
import { useForm } from '../../base/form.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import { t } from '../../i18n/index.ts';
import { SCANS, uploadDocuments } from '../documents.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import FolderPart from '../parts/FolderPart.vue';
import { TEXTS } from './words.ts';

const { community, poll, folder } = defineProps<{
  community: string;
  poll: string;
  folder: string;
  /** The folder's display name. */
  name: string;
  files: number;
  mayAdd: boolean;
}>();
const emit = defineEmits<{ changed: [] }>();
const path = { community, poll, folder };
const isOpen = ref(false);
const { sending, problem, send } = useForm();

async function upload(event: Event): Promise<void> {
  const input = event.target as HTMLInputElement;
  await send(() => uploadDocuments(path, [...(input.files ?? [])]).finally(() => emit('changed')));
  input.value = '';
}
</script>

<template>
  <div role="group" :aria-label="name">
    <button v-if="files > 0" type="button" class="quiet filing-link" @click="isOpen = true">
      <AppIcon :icon="Paperclip" />{{ t(TEXTS.files(files)) }}
    </button>
    <label v-else-if="mayAdd" class="small-button file">
      <AppIcon :icon="Upload" />{{ t(TEXTS.upload) }}<input
        type="file"
        multiple
        :accept="SCANS"
        :aria-label="`${t(TEXTS.upload)} ${name}`"
        :disabled="sending"
        @change="upload"
      />
    </label>
    <p v-if="problem" class="complaint" role="alert">✗ {{ problem.message }}</p>
    <Teleport v-if="isOpen" to="#content">
      <DialogFrame :heading="name" @close="isOpen = false">
        <FolderPart v-bind="path" :name="name" @changed="$emit('changed')" />
      </DialogFrame>
    </Teleport>
  </div>
</template>
