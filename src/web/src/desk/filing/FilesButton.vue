<script setup lang="ts">
/** A button that uploads files to an empty folder, or opens the folder once it has files. */
import { Paperclip, Upload } from 'lucide';
import { ref } from 'vue';
import { takeFiles } from '../../base/chosen-files.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import { t } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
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
  /** The folders that hold this document together with others. */
  jointFolders?: readonly string[];
  mayAdd: boolean;
}>();
const emit = defineEmits<{ changed: [] }>();
const path = { community, poll, folder };
const isOpen = ref(false);
const [upload, { sending, problem }] = useAction((event: Event) =>
  uploadDocuments(path, takeFiles(event)).finally(() => emit('changed')),
);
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
        <FolderPart v-bind="path" :name="name" :is-supplied="files > 0" @changed="$emit('changed')" />
        <template v-for="joint in jointFolders" :key="joint">
          <h3>{{ t(TEXTS.together) }}</h3>
          <FolderPart v-bind="path" :folder="joint" :name="t(TEXTS.together)" @changed="$emit('changed')" />
        </template>
      </DialogFrame>
    </Teleport>
  </div>
</template>
