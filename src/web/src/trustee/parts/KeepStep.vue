<script setup lang="ts">
/** A new key file is saved, printed, and loaded again. Nothing of it leaves before that. */
import { Download } from 'lucide';
import { ref } from 'vue';
import { said, type Said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import { saveFile } from '../../guide/files.ts';
import { runTask } from '../../guide/task.ts';
import { keyFileName } from '../actions.ts';
import { state } from '../state.ts';
import { T } from '../words.ts';
import KeyOpener from './KeyOpener.vue';
import PaperCopy from './PaperCopy.vue';

const { file } = defineProps<{ file: Uint8Array }>();
const saved = ref<Said>();
const hasPaper = ref(false);

function save(): void {
  const name = keyFileName('first');
  saveFile(file, name);
  saved.value = said(
    `文件叫“${name}”。不用双击它，也不要发给任何人。`,
    `The file is called “${name}”. There is no need to double-click it; send it to nobody.`,
  );
}
const discard = (): Promise<void> => runTask(() => (state.fresh = state.chosen = undefined));
</script>

<template>
  <h3>{{ say(T.keep1) }}</h3>
  <button type="button" class="button" :class="{ main: !saved }" @click="save"
    ><AppIcon :icon="Download" />{{ say(T.save) }}</button
  >
  <template v-if="saved">
    <p role="status">{{ say(saved) }}</p>
    <h3>{{ say(T.keep2) }}</h3>
    <p>{{ say(T.paperWhy) }}</p>
    <PaperCopy :file="file" @shown="hasPaper = true" />
    <h3>{{ say(T.keep3) }}</h3>
    <p>{{ say(T.tryWhy) }}</p>
    <KeyOpener :lacks-paper="!hasPaper" />
    <button type="button" class="quiet" @click="discard">{{ say(T.anew) }}</button>
  </template>
</template>
