<script setup lang="ts">
/** The trustee must save and reopen a new key file before any message is sent. This step also offers a paper copy. */
import { Download } from 'lucide';
import { onMounted, ref } from 'vue';
import { said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import { saveFile } from '../../guide/files.ts';
import { discardNewKey, keyFileName } from '../actions.ts';
import { T } from '../words.ts';
import KeyOpener from './KeyOpener.vue';
import PaperCopy from './PaperCopy.vue';

const { file } = defineProps<{ file: Uint8Array }>();
const hasPaper = ref(false);

const name = keyFileName('first');
const saved = said(
  `浏览器正在存下“${name}”。不用点开它，也不要发给任何人。`,
  `Your browser is saving “${name}”. You do not need to open it there, and you must not send it to anyone.`,
);
const save = (): void => void saveFile(file, name);
onMounted(save);
</script>

<template>
  <h3>{{ say(T.keep1) }}</h3>
  <p>{{ say(saved) }}</p>
  <button type="button" class="button" @click="save"><AppIcon :icon="Download" />{{ say(T.save) }}</button>
  <h3>{{ say(T.keep2) }}</h3>
  <p>{{ say(T.paperWhy) }}</p>
  <PaperCopy :file="file" @shown="hasPaper = true" />
  <h3>{{ say(T.keep3) }}</h3>
  <p>{{ say(T.tryWhy) }}</p>
  <KeyOpener :lacks-paper="!hasPaper" />
  <button type="button" class="quiet" @click="discardNewKey">{{ say(T.anew) }}</button>
</template>
