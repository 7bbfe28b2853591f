<script setup lang="ts">
/** Takes the key file, or its paper copy, and asks for the passphrase. */
import { QrCode } from 'lucide';
import { ref } from 'vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import CodeField from '../../base/CodeField.vue';
import PassphraseForm from '../../guide/PassphraseForm.vue';
import StatusNote from '../../guide/StatusNote.vue';
import { runTask } from '../../guide/task.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import FilePick from '../../verify/parts/FilePick.vue';
import { chooseKey, closeKey, openKey, takeFiles } from '../actions.ts';
import { readCodes } from '../paper.ts';
import { readPhoto } from '../photo.ts';
import { state } from '../state.ts';
import { TEXTS } from '../words.ts';

defineProps<{ /** Whether the key is new and was not printed yet. */ lacksPaper?: boolean }>();
const scanned = ref('');
const missing = ref<Bilingual>();

const read = (photos: readonly File[]): Promise<void> =>
  runTask(async () => {
    for (const photo of photos) scanned.value += `${await readPhoto(photo)} `;
    const found = readCodes(scanned.value);
    missing.value = Array.isArray(found)
      ? bilingual(`读到了。还差第 ${found.join('、')} 个码。`, `Scanned. Codes still needed: ${found.join(', ')}.`)
      : undefined;
    if (!Array.isArray(found)) chooseKey(t(TEXTS.paper), found);
  });
</script>

<template>
  <template v-if="state.chosen">
    <p class="panel">✓ {{ state.chosen.name }}</p>
    <PassphraseForm :action="TEXTS.open" @given="openKey" />
    <button type="button" class="quiet" @click="runTask(closeKey)">{{ t(TEXTS.back) }}</button>
  </template>
  <template v-else>
    <p>{{ t(TEXTS.where) }}</p>
    <FilePick :label="TEXTS.choose" main @files="takeFiles" />
    <FoldPart v-if="!lacksPaper" :title="t(TEXTS.lost)" :icon="QrCode">
      <p>{{ t(TEXTS.lostHow) }}</p>
      <FilePick :label="TEXTS.photos" @files="read" />
      <StatusNote v-if="missing" tone="warn" :text="missing" role="status" />
      <form @submit.prevent="read([])">
        <CodeField v-model="scanned" :label="t(TEXTS.codes)" :most="10_000" />
        <button type="submit" class="button">{{ t(TEXTS.readCodes) }}</button>
      </form>
      <p>{{ t(TEXTS.forgot) }}</p>
    </FoldPart>
  </template>
</template>
