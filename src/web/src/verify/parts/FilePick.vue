<script setup lang="ts">
/** A button that opens files, and a place to drop them on. Usable by keyboard and screen reader: the input itself is the button. */
import { ref, useId } from 'vue';
import type { Said } from '../../audit/said.ts';
import { takeFiles } from '../../base/chosen-files.ts';
import { say } from '../../base/lang.ts';

const { label, hint, main = false } = defineProps<{ label: Said; hint?: Said; main?: boolean }>();
const emit = defineEmits<{ files: [files: File[]] }>();

const id = useId();
const over = ref(false);

function chosen(event: Event): void {
  const files = takeFiles(event);
  if (files.length > 0) emit('files', files);
}

function dropped(event: DragEvent): void {
  over.value = false;
  const files = [...(event.dataTransfer?.files ?? [])];
  if (files.length > 0) emit('files', files);
}
</script>

<template>
  <div class="pick" :class="{ over }" @dragover.prevent="over = true" @dragleave="over = false" @drop.prevent="dropped">
    <input :id="id" class="unseen" type="file" multiple @change="chosen" />
    <label :for="id" class="button" :class="{ main }">{{ say(label) }}</label>
    <span v-if="hint" class="hint">{{ say(hint) }}</span>
  </div>
</template>
