<script setup lang="ts">
/** The trustee's page. It shows the current step, with the other trustees' progress below it. */
import { Archive, Download, KeyRound, WifiOff } from 'lucide';
import { computed } from 'vue';
import { remembered, TRUSTEE_FROM_DESK_KEY } from '../base/memory.ts';
import FoldPart from '../base/parts/FoldPart.vue';
import OfflinePage from '../base/parts/OfflinePage.vue';
import { canSaveFiles } from '../base/save.ts';
import { COMMON_TEXTS } from '../base/words.ts';
import { saveFile } from '../guide/files.ts';
import GuideFrame from '../guide/GuideFrame.vue';
import IconButton from '../guide/IconButton.vue';
import StatusNote from '../guide/StatusNote.vue';
import { task } from '../guide/task.ts';
import { t } from '../i18n/index.ts';
import FilePick from '../verify/parts/FilePick.vue';
import { isSingleFile } from '../verify/work/start.ts';
import { begin, closeKey, saveKey, takeFiles, tryAgain } from './actions.ts';
import CeremonySteps from './parts/CeremonySteps.vue';
import ColleagueList from './parts/ColleagueList.vue';
import CountSteps from './parts/CountSteps.vue';
import KeepStep from './parts/KeepStep.vue';
import KeyOpener from './parts/KeyOpener.vue';
import PaperCopy from './parts/PaperCopy.vue';
import PlaceForm from './parts/PlaceForm.vue';
import PromiseStep from './parts/PromiseStep.vue';
import { board, isCounting, link, me, state, step, type Step } from './state.ts';
import { STAGES, STEPS, TEXTS } from './words.ts';

begin();
const isFromStaffConsole = remembered(TRUSTEE_FROM_DESK_KEY) !== undefined;
const isAt = (...steps: Step[]): boolean => steps.includes(step.value);
/** Making a key and signing both save a new key file, so the page stops before it even asks for the key. */
const needsOtherBrowser = computed(() => !canSaveFiles() && !isAt('start', 'ready', 'done', 'cancelled'));
const stage = computed(() => {
  const isChecking = isAt('check') || (isAt('open') && isCounting.value);
  // The record is checked again on each visit, which must not look like a second request to sign.
  return STEPS[isChecking ? (me.value?.signature ? 'decrypt' : 'check') : step.value][0];
});
const heading = computed(() => {
  if (needsOtherBrowser.value) return TEXTS.otherBrowser;
  if (isSingleFile && state.share) return TEXTS.lastFile;
  return isAt('rounds') && board.value?.trustees.length === 1 ? TEXTS.prepareAlone : STEPS[step.value][1];
});
</script>

<template>
  <GuideFrame :title="TEXTS.title" :stages="STAGES" :at="stage" :heading="heading">
    <template #about>
      <!-- The record to be signed shows its own title. -->
      <p v-if="board?.title && !isAt('sign')" class="soft" lang="zh-CN">
        {{ board.title }} · <strong>{{ me?.name }}</strong>
      </p>
    </template>
    <StatusNote v-if="state.unreached" tone="bad" :text="state.unreached" role="alert" />
    <button v-if="task.trouble && isAt('rounds', 'check')" type="button" class="button" @click="tryAgain">
      {{ t(COMMON_TEXTS.again) }}
    </button>

    <p v-if="isAt('start')">
      {{ t(isSingleFile ? TEXTS.offline : link && !state.unreached ? COMMON_TEXTS.waiting : TEXTS.noLink) }}
    </p>
    <StatusNote v-else-if="needsOtherBrowser" tone="warn" :text="TEXTS.weChat" />
    <PromiseStep v-else-if="isAt('promise')" />
    <KeepStep v-else-if="isAt('keep') && state.fresh" :file="state.fresh" />
    <KeyOpener v-else-if="isAt('open')" />
    <CeremonySteps v-else-if="isAt('rounds', 'compare', 'ready')" />
    <CountSteps v-else-if="!isAt('cancelled')" />
    <a v-if="isFromStaffConsole && isAt('start', 'ready', 'done', 'cancelled')" class="button main" href="/desk">
      {{ t(TEXTS.toDesk) }}
    </a>
    <p v-if="isAt('open', 'ready') && !state.chosen && me?.messages[0]" class="hint">{{ t(TEXTS.notMine) }}</p>

    <FilePick
      v-if="isSingleFile && !isAt('promise', 'keep', 'open', 'done')"
      :label="TEXTS.take"
      :main="isAt('start', 'check')"
      @files="takeFiles"
    />
    <template v-if="isSingleFile && isAt('start')">
      <FoldPart :title="t(TEXTS.have)" :icon="KeyRound"><KeyOpener /></FoldPart>
      <PlaceForm />
    </template>
    <ColleagueList v-if="board && !isAt('cancelled', 'keep', 'sign')" :board="board" />
    <template v-if="state.key">
      <FoldPart :title="t(TEXTS.more)" :icon="Archive">
        <IconButton :icon="Download" :label="TEXTS.saveNow" @click="saveKey" />
        <PaperCopy v-if="state.chosen && !isCounting" :file="state.chosen.bytes" />
        <button
          v-if="isSingleFile && me?.member && state.progress?.item"
          type="button"
          class="button"
          @click="saveFile(state.progress.item, 'joint-key.json')"
        >
          {{ t(TEXTS.saveItem) }}
        </button>
      </FoldPart>
      <button type="button" class="quiet" @click="closeKey">{{ t(TEXTS.close) }}</button>
    </template>
    <FoldPart v-if="!isSingleFile && isAt('start', 'promise')" :title="t(TEXTS.rather)" :icon="WifiOff">
      <p>{{ t(TEXTS.ratherWhy) }}</p>
      <OfflinePage name="yepiao-trustee.html" />
    </FoldPart>
  </GuideFrame>
</template>
