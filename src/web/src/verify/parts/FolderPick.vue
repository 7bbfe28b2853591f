<script setup lang="ts">
/** Lets the file picker in its slot take a folder too, because Safari unpacks a downloaded zip without asking. */
import { bilingual, t } from '../../i18n/index.ts';
import { isFolder, readChosenFolder, readDroppedFolder, type Folder } from '../folder.ts';

/** Emits `undefined` if the folder is unreadable or too large. */
const emit = defineEmits<{ folder: [folder: Folder | undefined] }>();

const CHOOSE = bilingual('已经解压了？选择文件夹', 'Already unpacked? Choose the folder');

const dialog = document.createElement('input');
dialog.type = 'file';
dialog.webkitdirectory = true;
dialog.addEventListener('change', () => {
  emit('folder', readChosenFolder([...(dialog.files ?? [])]));
  dialog.value = '';
});

/** Most phones cannot choose a folder. */
const canChoose = !matchMedia('(pointer: coarse)').matches;

async function takeDropped(event: DragEvent): Promise<void> {
  const root = [...(event.dataTransfer?.items ?? [])].map((item) => item.webkitGetAsEntry()).find(isFolder);
  if (!root) return;

  event.preventDefault();
  event.stopPropagation();
  emit('folder', await readDroppedFolder(root).catch(() => undefined));
}
</script>

<template>
  <div @drop.capture="takeDropped">
    <slot />
    <p v-if="canChoose" class="folder-pick">
      <button type="button" class="quiet" @click="dialog.click()">{{ t(CHOOSE) }}</button>
    </p>
  </div>
</template>
