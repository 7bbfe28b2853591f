<script setup lang="ts">
/** From the first message to the finished key, and the time until the count. */
import { computed } from 'vue';
import { said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import { saveFile } from '../../guide/files.ts';
import { runTask, task } from '../../guide/task.ts';
import { saveKey } from '../actions.ts';
import { fileOf } from '../board.ts';
import { fetchCheckpoint } from '../link.ts';
import { board, isCounting, link, me, state, step, unsent } from '../state.ts';
import { T } from '../words.ts';
import KeyCalls from './KeyCalls.vue';
import KeyOpener from './KeyOpener.vue';
import OutgoingFiles from './OutgoingFiles.vue';
import OwnDigits from './OwnDigits.vue';

const files = computed(() =>
  unsent.value.map(({ round, text }) =>
    me.value?.member
      ? { action: said(`存下第 ${round} 轮的文件`, `Save the file of round ${round}`), name: fileOf(round, me.value.member), text }
      : { action: T.savePublic, name: 'public-key.json', text },
  ),
);
const digest = computed(() => state.progress?.certificates);

const saveCheckpoint = (): Promise<void> =>
  runTask(async () => {
    const note = await fetchCheckpoint(board.value?.poll ?? '');
    // Its second line is the size of the log.
    saveFile(note, `checkpoint-${Number(note.split('\n')[1])}.txt`);
  });
</script>

<template>
  <OutgoingFiles :files="files" />
  <KeyCalls v-if="step === 'compare' && digest" :key="digest" :digest="digest" />
  <template v-else-if="step === 'rounds'">
    <p v-if="!isCounting && me?.member">{{ say(T.joinWhy) }}</p>
    <p v-if="!task.trouble">{{ say(link ? T.stay : isCounting ? T.needBoard : T.exchange) }}</p>
    <OwnDigits v-if="digest" :digest="digest" :label="T.asked" open />
  </template>
  <template v-else>
    <p v-if="state.key" class="panel good">✓ {{ say(T.keyGood) }}</p>
    <p>{{ say(!link ? T.readyOffline : board?.stage === 'voting' ? T.ready : T.counting) }}</p>
    <button v-if="!link && me?.member" type="button" class="button main" @click="saveKey">{{ say(T.saveMade) }}</button>
    <OwnDigits v-if="digest" :digest="digest" :label="T.asked" />
    <details v-if="!state.key"><summary>{{ say(T.tryKey) }}</summary><KeyOpener /></details>
    <details v-if="link">
      <summary>{{ say(T.watch) }}</summary>
      <p>{{ say(T.watchWhy) }}</p>
      <button type="button" class="button" @click="saveCheckpoint">{{ say(T.saveCheckpoint) }}</button>
    </details>
  </template>
</template>
