<script setup lang="ts">
/** The steps of the key ceremony, and the wait until the count. */
import { Download, KeyRound, ShieldCheck } from 'lucide';
import { computed } from 'vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import { saveFile } from '../../guide/files.ts';
import IconButton from '../../guide/IconButton.vue';
import StatusNote from '../../guide/StatusNote.vue';
import { runTask, task } from '../../guide/task.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { saveKey } from '../actions.ts';
import { fileOf } from '../board.ts';
import { fetchCheckpoint } from '../link.ts';
import { board, isCounting, link, me, state, step, unsent } from '../state.ts';
import { TEXTS } from '../words.ts';
import KeyCalls from './KeyCalls.vue';
import KeyOpener from './KeyOpener.vue';
import OutgoingFiles from './OutgoingFiles.vue';
import OwnCode from './OwnCode.vue';
import OwnDigits from './OwnDigits.vue';

const files = computed(() =>
  unsent.value.map(({ round, text }) =>
    me.value?.member
      ? {
          action: bilingual(`存下第 ${round} 轮的文件`, `Save the file for round ${round}`),
          name: fileOf(round, me.value.member),
          text,
        }
      : { action: TEXTS.savePublic, name: 'public-key.json', text },
  ),
);
const digest = computed(() => state.progress?.certificates);

const saveCheckpoint = (): Promise<void> =>
  runTask(async () => {
    const note = await fetchCheckpoint(board.value?.poll ?? '');
    // A checkpoint's second line is the size of the log.
    saveFile(note, `checkpoint-${Number(note.split('\n')[1])}.txt`);
  });
</script>

<template>
  <OutgoingFiles :files="files" />
  <KeyCalls v-if="step === 'compare' && digest" :key="digest" :digest="digest" />
  <template v-else-if="step === 'rounds'">
    <p v-if="!isCounting && me?.member">{{ t(TEXTS.joinWhy) }}</p>
    <p v-if="!task.trouble">{{ t(link ? TEXTS.stay : isCounting ? TEXTS.needBoard : TEXTS.exchange) }}</p>
    <OwnCode v-if="digest" :digest="digest" :own="me?.member ?? 0" />
    <OwnDigits v-if="digest" :digest="digest" :own="me?.member ?? 0" :label="TEXTS.asked" />
  </template>
  <template v-else>
    <StatusNote v-if="state.key" tone="good" :text="TEXTS.keyGood" />
    <p>{{ t(!link ? TEXTS.readyOffline : board?.stage === 'voting' ? TEXTS.ready : TEXTS.counting) }}</p>
    <IconButton v-if="!link && me?.member" class="main" :icon="Download" :label="TEXTS.saveMade" @click="saveKey" />
    <OwnDigits v-if="digest" :digest="digest" :own="me?.member ?? 0" :label="TEXTS.asked" />
    <FoldPart v-if="!state.key" :title="t(TEXTS.tryKey)" :icon="KeyRound"><KeyOpener /></FoldPart>
    <FoldPart v-if="link" :title="t(TEXTS.watch)" :icon="ShieldCheck">
      <p>{{ t(TEXTS.watchWhy) }}</p>
      <IconButton :icon="Download" :label="TEXTS.saveCheckpoint" @click="saveCheckpoint" />
    </FoldPart>
  </template>
</template>
