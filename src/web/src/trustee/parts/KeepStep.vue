<script setup lang="ts">
/** The trustee must save and reopen a new key file before any message is sent. This step also offers a paper copy. */
import { Download } from 'lucide';
import { onMounted, ref } from 'vue';
import { saveFile } from '../../guide/files.ts';
import IconButton from '../../guide/IconButton.vue';
import { bilingual, t } from '../../i18n/index.ts';
import { discardNewKey, keyFileName } from '../actions.ts';
import { TEXTS } from '../words.ts';
import KeyOpener from './KeyOpener.vue';
import PaperCopy from './PaperCopy.vue';

const { file } = defineProps<{ file: Uint8Array }>();
const hasPaper = ref(false);

const name = keyFileName('first');
const saved = bilingual(
  `浏览器正在存下“${name}”。不用点开它，也不要发给任何人。`,
  `Your browser is saving “${name}”. You do not need to open it there, and you must not send it to anyone.`,
);
const save = (): void => void saveFile(file, name);
onMounted(save);
</script>

<template>
  <h3>{{ t(TEXTS.keep1) }}</h3>
  <p>{{ t(saved) }}</p>
  <IconButton :icon="Download" :label="TEXTS.save" @click="save" />
  <h3>{{ t(TEXTS.keep2) }}</h3>
  <p>{{ t(TEXTS.paperWhy) }}</p>
  <PaperCopy :file="file" @shown="hasPaper = true" />
  <h3>{{ t(TEXTS.keep3) }}</h3>
  <p>{{ t(TEXTS.tryWhy) }}</p>
  <KeyOpener :lacks-paper="!hasPaper" />
  <button type="button" class="quiet" @click="discardNewKey">{{ t(TEXTS.anew) }}</button>
</template>
