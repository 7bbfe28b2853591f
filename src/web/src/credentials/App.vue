<script setup lang="ts">
/** The registrar's page: from `voters.json` to printed slips, without a network. */
import { Download, TriangleAlert } from 'lucide';
import { computed, ref } from 'vue';
import { said } from '../audit/said.ts';
import { count } from '../base/figures.ts';
import { say } from '../base/lang.ts';
import AppIcon from '../base/parts/AppIcon.vue';
import FoldPart from '../base/parts/FoldPart.vue';
import TextField from '../base/parts/TextField.vue';
import QrCode from '../base/QrCode.vue';
import { canSaveFiles, OPEN_IN_BROWSER } from '../base/save.ts';
import GuideFrame from '../guide/GuideFrame.vue';
import PassphraseForm from '../guide/PassphraseForm.vue';
import { runTask } from '../guide/task.ts';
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
import { STAGES, STEPS, T } from './words.ts';

// The browser may keep the page in its back/forward cache, so clear the secrets.
addEventListener('pagehide', forgetAll);
const address = ref('');
const publicPage = computed(() => `${destination.value?.weborigin}/p/${destination.value?.uuid}`);
const size = computed(() => {
  const all = (state.list?.slips ?? state.voters?.voters)?.length;
  return all && said(`名单上有 ${count(all)} 位业主`, `Owners on the list: ${count(all)}`);
});
const goToPrint = (): boolean => delete state.fresh;
</script>

<template>
  <GuideFrame :title="T.title" :stages="STAGES" :at="STEPS[step][0]" :heading="STEPS[step][1]">
    <template #about><p v-if="size" class="soft">{{ say(size) }}</p></template>
    <p v-if="!canSaveFiles()" class="note warn"><AppIcon :icon="TriangleAlert" />{{ say(OPEN_IN_BROWSER) }}</p>
    <template v-else-if="step === 'start'">
      <p>{{ say(T.what) }}</p>
      <p>{{ say(T.why) }}</p>
      <FilePick :label="T.first" main @files="takeFile" />
      <FilePick :label="T.later" @files="takeFile($event, true)" />
    </template>
    <form v-else-if="step === 'notice'" @submit.prevent="compareNotice(address)">
      <p>{{ say(T.noticeWhy) }}</p>
      <TextField v-model="address" :label="say(T.address)" :hint="say(T.addressHint)" />
      <button type="submit" class="button main">{{ say(T.compare) }}</button>
    </form>
    <template v-else-if="step === 'meeting'">
      <p>{{ say(T.meetingHow) }}</p>
      <figure class="meeting"
        ><QrCode :text="publicPage" :label="say(T.publicPage)" /><figcaption class="hint">{{
          publicPage
        }}</figcaption></figure
      >
      <button type="button" class="button main" @click="state.isSameMeeting = true">{{ say(T.sameMeeting) }}</button>
      <p>{{ say(T.otherMeeting) }}</p>
    </template>
    <template v-else-if="step === 'passphrase'">
      <p class="note warn"><AppIcon :icon="TriangleAlert" />{{ say(T.onlyOnce) }}</p>
      <PassphraseForm fresh :action="T.make" @given="makeCredentials" />
    </template>
    <template v-else-if="step === 'keep'">
      <p>{{ say(T.keepWhy) }}</p>
      <button type="button" class="button" :class="{ main: !state.isSaved }" @click="saveList"
        ><AppIcon :icon="Download" />{{ say(T.save) }}</button
      >
      <template v-if="state.isSaved">
        <p role="status">{{ say(T.tryWhy) }}</p>
        <FilePick :label="T.choose" main @files="takeFile" />
      </template>
    </template>
    <PassphraseForm v-else-if="step === 'open'" :action="T.open" @given="openList" />
    <template v-else-if="step === 'points'">
      <p>{{ say(T.pointsWhy) }}</p>
      <button type="button" class="button" :class="{ main: !state.points }" @click="savePoints"
        ><AppIcon :icon="Download" />{{ say(T.savePoints) }}</button
      >
      <p v-if="state.points" role="status">{{ say(T.sendPoints) }}</p>
      <button v-if="state.points" type="button" class="button main" @click="goToPrint">{{ say(T.toPrint) }}</button>
    </template>
    <template v-else-if="state.list">
      <PrintStep :list="state.list" />
      <FoldPart :title="say(T.pointsAgain)" :icon="Download">
        <button type="button" class="button" @click="savePoints"
          ><AppIcon :icon="Download" />{{ say(T.savePoints) }}</button
        >
      </FoldPart>
    </template>
    <button v-if="step !== 'start'" type="button" class="quiet" @click="runTask(forgetAll)">{{ say(T.close) }}</button>
  </GuideFrame>
</template>
