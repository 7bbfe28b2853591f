<script setup lang="ts">
/** The registrar's page: from `voters.json` to printed slips, without a network. */
import { Download } from 'lucide';
import { computed, ref } from 'vue';
import { count } from '../base/figures.ts';
import FoldPart from '../base/parts/FoldPart.vue';
import TextField from '../base/parts/TextField.vue';
import QrCode from '../base/QrCode.vue';
import { canSaveFiles, OPEN_IN_BROWSER } from '../base/save.ts';
import GuideFrame from '../guide/GuideFrame.vue';
import IconButton from '../guide/IconButton.vue';
import PassphraseForm from '../guide/PassphraseForm.vue';
import StatusNote from '../guide/StatusNote.vue';
import { runTask } from '../guide/task.ts';
import { bilingual, t } from '../i18n/index.ts';
import FilePick from '../verify/parts/FilePick.vue';
import PrintStep from './PrintStep.vue';
import {
  compareNotice,
  destination,
  forgetAll,
  makeCredentials,
  openList,
  saveList,
  savePoints,
  state,
  step,
  takeFile,
} from './session.ts';
import { STAGES, STEPS, TEXTS } from './words.ts';

// The browser may keep the page in its back/forward cache, so clear the secrets.
addEventListener('pagehide', forgetAll);
const address = ref('');
const publicPage = computed(() => `${destination.value?.weborigin}/p/${destination.value?.uuid}`);
const size = computed(() => {
  const all = (state.list?.slips ?? state.voters?.voters)?.length;
  return all && bilingual(`名单上有 ${count(all)} 位业主`, `Owners on the list: ${count(all)}`);
});
const goToPrint = (): boolean => delete state.fresh;
</script>

<template>
  <GuideFrame :title="TEXTS.title" :stages="STAGES" :at="STEPS[step][0]" :heading="STEPS[step][1]">
    <template #about><p v-if="size" class="soft">{{ t(size) }}</p></template>
    <StatusNote v-if="!canSaveFiles()" tone="warn" :text="OPEN_IN_BROWSER" />
    <template v-else-if="step === 'start'">
      <p>{{ t(TEXTS.what) }}</p>
      <p>{{ t(TEXTS.why) }}</p>
      <FilePick :label="TEXTS.first" main @files="takeFile" />
      <FilePick :label="TEXTS.later" @files="takeFile($event, true)" />
    </template>
    <form v-else-if="step === 'notice'" @submit.prevent="compareNotice(address)">
      <p>{{ t(TEXTS.noticeWhy) }}</p>
      <TextField v-model="address" :label="t(TEXTS.address)" :hint="t(TEXTS.addressHint)" />
      <button type="submit" class="button main">{{ t(TEXTS.compare) }}</button>
    </form>
    <template v-else-if="step === 'meeting'">
      <p>{{ t(TEXTS.meetingHow) }}</p>
      <figure class="meeting">
        <QrCode :text="publicPage" :label="t(TEXTS.publicPage)" />
        <figcaption class="hint">{{ publicPage }}</figcaption>
      </figure>
      <button type="button" class="button main" @click="state.isSameMeeting = true">{{ t(TEXTS.sameMeeting) }}</button>
      <p>{{ t(TEXTS.otherMeeting) }}</p>
    </template>
    <template v-else-if="step === 'passphrase'">
      <StatusNote tone="warn" :text="TEXTS.onlyOnce" />
      <PassphraseForm fresh :action="TEXTS.make" @given="makeCredentials" />
    </template>
    <template v-else-if="step === 'keep'">
      <p>{{ t(TEXTS.keepWhy) }}</p>
      <IconButton :class="{ main: !state.isSaved }" :icon="Download" :label="TEXTS.save" @click="saveList" />
      <template v-if="state.isSaved">
        <p role="status">{{ t(TEXTS.tryWhy) }}</p>
        <FilePick :label="TEXTS.choose" main @files="takeFile" />
      </template>
    </template>
    <PassphraseForm v-else-if="step === 'open'" :action="TEXTS.open" @given="openList" />
    <template v-else-if="step === 'points'">
      <p>{{ t(TEXTS.pointsWhy) }}</p>
      <IconButton :class="{ main: !state.points }" :icon="Download" :label="TEXTS.savePoints" @click="savePoints" />
      <p v-if="state.points" role="status">{{ t(TEXTS.sendPoints) }}</p>
      <button v-if="state.points" type="button" class="button main" @click="goToPrint">{{ t(TEXTS.toPrint) }}</button>
    </template>
    <template v-else-if="state.list">
      <PrintStep :list="state.list" />
      <FoldPart :title="t(TEXTS.pointsAgain)" :icon="Download">
        <IconButton :icon="Download" :label="TEXTS.savePoints" @click="savePoints" />
      </FoldPart>
    </template>
    <button v-if="step !== 'start'" type="button" class="quiet" @click="runTask(forgetAll)">
      {{ t(TEXTS.close) }}
    </button>
  </GuideFrame>
</template>
