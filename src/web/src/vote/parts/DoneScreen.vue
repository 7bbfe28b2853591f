<script setup lang="ts">
/** The ballot counts: tracker, time, and the receipt as a picture and as a file. */
import { Check, ImageDown, ScanLine } from 'lucide';
import { computed, ref } from 'vue';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import OtherPolls from '../../base/parts/OtherPolls.vue';
import TourOnward from '../../base/parts/TourOnward.vue';
import { service } from '../../base/service.ts';
import { shortCode } from '../../base/short-code.ts';
import { bilingual } from '../../i18n/text.ts';
import { inFours, placeSaid, timeSaid } from '../format.ts';
import { ReceiptPicture } from '../later.ts';
import { saveReceipt } from '../save.ts';
import { state } from '../voting.ts';
import { W } from '../words.ts';
import TitleLine from './TitleLine.vue';

const COUNT_AND_VERIFY = bilingual('开票，去核验', 'Count and verify');

const counted = computed(() => state.counted);
const showsPicture = ref(false);
const saved = ref(false);

function save(): void {
  const own = counted.value;
  if (!own) return;
  saveReceipt(own);
  // Some browsers within other programs keep no files, and say nothing.
  saved.value = true;
}
</script>

<template>
  <p class="big solid"><AppIcon :icon="Check" /></p>
  <TitleLine class="centre">{{ say(W.done) }}</TitleLine>
  <template v-if="counted">
    <p v-if="counted.flat" class="centre last"><b>{{ placeSaid(counted.flat) }}</b></p>
    <p v-if="!service.isTour" class="soft small centre">{{ say(W.canClose) }}</p>
    <div class="ticket">
      <p class="centre small last">{{ say(W.tracker) }}<br /><strong class="short-code">{{ shortCode(counted.tracker) }}</strong></p>
      <dl><dt>{{ say(W.at) }}</dt><dd class="time">{{ timeSaid(counted.time) }}</dd></dl>
    </div>
    <p class="note"><AppIcon :icon="ScanLine" />{{ say(state.slipless ? W.openAgain : W.scanAgain) }}</p>
    <p class="small">{{ say(counted.seen ? W.seen : W.notSeen) }}</p>
    <OtherPolls v-if="state.poll" :community="state.poll.community" :poll="counted.poll" />
    <ReceiptPicture v-if="showsPicture" :ballot="counted" :lines="[say(W.done), counted.about, `${say(W.at)} ${timeSaid(counted.time)}`]" scrolls-into-view />
    <TourOnward v-else-if="service.isTour" :label="COUNT_AND_VERIFY" />
    <div v-else class="foot"><button type="button" class="button main" @click="showsPicture = true"><AppIcon :icon="ImageDown" />{{ say(W.picture) }}</button></div>
    <button type="button" class="button" @click="state.aside = 'checking'">{{ say(W.howToCheck) }}</button>
    <FoldPart :title="say(W.fileAndTracker)">
      <p><code>{{ inFours(counted.tracker) }}</code></p>
      <button type="button" class="button" @click="save">{{ say(W.file) }}</button>
      <p v-if="saved" role="status">{{ say(W.fileThere) }}</p>
    </FoldPart>
    <a class="quiet" :href="`/p/${counted.poll}#/check/${encodeURIComponent(counted.tracker)}`">{{ say(W.findInLog) }}</a>
    <p class="soft small">{{ say(W.result) }}</p>
    <a v-if="state.poll" class="quiet" :href="`/e/${state.poll.community}`">{{ say(W.estatePage) }}</a>
  </template>
</template>
