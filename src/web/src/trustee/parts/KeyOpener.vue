<script setup lang="ts">
/** Takes the key file, or its paper copy, and asks for the passphrase. */
import { QrCode, TriangleAlert } from 'lucide';
import { ref } from 'vue';
import { said, type Said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import TextField from '../../base/parts/TextField.vue';
import PassphraseForm from '../../guide/PassphraseForm.vue';
import { runTask } from '../../guide/task.ts';
import FilePick from '../../verify/parts/FilePick.vue';
import { chooseKey, closeKey, openKey, takeFiles } from '../actions.ts';
import { readCodes } from '../paper.ts';
import { readPhoto } from '../photo.ts';
import { state } from '../state.ts';
import { T } from '../words.ts';

defineProps<{ /** Whether the key is new and was not printed yet. */ lacksPaper?: boolean }>();
const scanned = ref('');
const missing = ref<Said>();

const read = (photos: readonly File[]): Promise<void> =>
  runTask(async () => {
    for (const photo of photos) scanned.value += `${await readPhoto(photo)}\n`;
    const found = readCodes(scanned.value);
    missing.value = Array.isArray(found)
      ? said(`读到了。还差第 ${found.join('、')} 个码。`, `Scanned. Codes still needed: ${found.join(', ')}.`)
      : undefined;
    if (!Array.isArray(found)) chooseKey(say(T.paper), found);
  });
</script>

<template>
  <template v-if="state.chosen">
    <p class="panel">✓ {{ state.chosen.name }}</p>
    <PassphraseForm :action="T.open" @given="openKey" />
    <button type="button" class="quiet" @click="runTask(closeKey)">{{ say(T.back) }}</button>
  </template>
  <template v-else>
    <p>{{ say(T.where) }}</p>
    <FilePick :label="T.choose" main @files="takeFiles" />
    <FoldPart v-if="!lacksPaper" :title="say(T.lost)" :icon="QrCode">
      <p>{{ say(T.lostHow) }}</p>
      <FilePick :label="T.photos" @files="read" />
      <p v-if="missing" class="note warn" role="status"><AppIcon :icon="TriangleAlert" />{{ say(missing) }}</p>
      <form spellcheck="false" @submit.prevent="read([])">
        <TextField v-model="scanned" :label="say(T.codes)" :lines="3" :most="10_000" />
        <button type="submit" class="button">{{ say(T.readCodes) }}</button>
      </form>
      <p>{{ say(T.forgot) }}</p>
    </FoldPart>
  </template>
</template>
