<script setup lang="ts">
/** A drop zone and file picker for a spreadsheet. */
import { FileSpreadsheet } from 'lucide';
import { ref, useId } from 'vue';
import { takeFiles } from '../../base/chosen-files.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import { bilingual, t } from '../../i18n/index.ts';
import { SHEETS } from './files.ts';

const { label, isUploading = false } = defineProps<{
  label: string;
  /** Disables the picker during an upload. */
  isUploading?: boolean;
}>();
const emit = defineEmits<{ pick: [file: File] }>();
const id = useId();
const isDraggingOver = ref(false);

function pickFirst(files: ArrayLike<File> | undefined): void {
  const file = files?.[0];
  if (file && !isUploading) emit('pick', file);
}

function drop(event: DragEvent): void {
  isDraggingOver.value = false;
  pickFirst(event.dataTransfer?.files);
}

const DROP = bilingual('或者把文件拖到这里', 'or drop the file here');
</script>

<template>
  <div
    class="drop"
    :class="{ over: isDraggingOver }"
    @dragover.prevent="isDraggingOver = true"
    @dragleave="isDraggingOver = false"
    @drop.prevent="drop"
  >
    <span class="tile good"><AppIcon :icon="FileSpreadsheet" /></span>
    <input
      :id="id"
      class="unseen"
      type="file"
      :accept="SHEETS"
      :disabled="isUploading"
      @change="pickFirst(takeFiles($event))"
    />
    <label :for="id" class="button main">{{ label }}</label>
    <span class="soft">{{ t(DROP) }}</span>
    <slot />
  </div>
</template>
