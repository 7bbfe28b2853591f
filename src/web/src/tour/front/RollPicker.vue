<script setup lang="ts">
/** A button that asks for a spreadsheet and uploads it. */
import { useTemplateRef } from 'vue';
import { takeFiles } from '../../base/chosen-files.ts';
import { uploadRoll } from './upload.ts';

defineOptions({ inheritAttrs: false });

const input = useTemplateRef<HTMLInputElement>('input');

function upload(event: Event): void {
  const [file] = takeFiles(event);
  if (file) void uploadRoll(file);
}
</script>

<template>
  <button type="button" v-bind="$attrs" @click="input?.click()"><slot /></button>
  <input ref="input" type="file" hidden @change="upload" />
</template>
