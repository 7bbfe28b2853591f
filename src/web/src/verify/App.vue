<script setup lang="ts">
/** The auditor's page: a file is opened and checked from its first byte. The verdict comes first, and what nobody needs at once is folded. */
import { CircleX, Download, ShieldCheck } from 'lucide';
import { computed, onMounted, ref, watch } from 'vue';
import { isDamaged } from '../audit/record/report.ts';
import { said, type Said } from '../audit/said.ts';
import { lang, say } from '../base/lang.ts';
import AppIcon from '../base/parts/AppIcon.vue';
import BrandMark from '../base/parts/BrandMark.vue';
import PhoneFrame from '../base/parts/PhoneFrame.vue';
import { summarize } from './outcome.ts';
import FilePick from './parts/FilePick.vue';
import ReportScreen from './parts/ReportScreen.vue';
import RevealPart from './parts/RevealPart.vue';
import VersionLine from './parts/VersionLine.vue';
import { useSession } from './session.ts';
import { fileLabel, W } from './words.ts';
import { isSingleFile } from './work/start.ts';

const { state, opened, held, reveal, revealed, holds, open, keep, begin, showReveal, stop, again } = useSession();
onMounted(begin);

const pasted = ref('');

/** Praise of the record would contradict a receipt that it breaks. */
const conclusion = computed((): Said => {
  const own = opened.value;
  if (!own) return said('', '');
  if (!own.valid || holds.value) return own.conclusion;
  return held.value.every(({ holds: good, needs }) => good || needs !== undefined) ? W.notCompared : W.disagrees;
});

/** Whether the file itself is damaged. The other checks then fail because of that, and their findings would blame somebody. */
const damaged = computed(() => opened.value?.kind === 'record' && isDamaged(opened.value.report.checks));
const verdict = computed(() => (holds.value ? W.good : damaged.value ? W.damaged : W.bad));
const percent = computed(() => Math.floor(state.progress.part * 100));

watch(lang, () => (document.title = `${say(W.title)} · ${say(said('业票', 'Yepiao'))}`), { immediate: true });
// Paper cannot be unfolded.
addEventListener('beforeprint', () => document.querySelectorAll('details').forEach((fold) => (fold.open = true)));

/** What is read aloud: how to begin, or what was found and what was decided. */
function aloud(): string {
  const own = opened.value;
  if (!own) return [W.title, W.intro, W.local].map(say).join('\n');
  const summary = holds.value ? summarize(own) : [];
  const ballot = document.querySelector<HTMLElement>('.lookup [role=status]')?.innerText ?? '';
  return [...[verdict.value, ...summary].map(say), ballot, say(conclusion.value)].filter(Boolean).join('\n');
}
</script>

<template>
  <PhoneFrame :reads="aloud">
    <template #head><BrandMark /><h1>{{ say(W.title) }}</h1></template>
    <main class="tinted">
      <p v-if="state.problem" class="note bad" role="alert"><AppIcon :icon="CircleX" />{{ say(state.problem) }}</p>

      <template v-if="reveal !== undefined">
        <RevealPart :revealed="revealed" @files="open" />
        <p v-if="state.step === 'start'" class="narrow"><button type="button" class="button" @click="again">{{ say(W.title) }}</button></p>
      </template>

      <div v-if="state.step === 'start' && reveal === undefined" class="narrow">
        <section class="card">
          <h2 class="row"><span class="tile good"><AppIcon :icon="ShieldCheck" /></span>{{ say(W.invitation) }}</h2>
          <FilePick class="drop" :label="W.choose" :hint="W.drop" main @files="open" />
          <p>{{ say(W.intro) }}</p>
          <p class="soft">{{ say(W.local) }}</p>
          <a v-if="!isSingleFile" class="go" href="/yepiao-verify.html" download><AppIcon :icon="Download" /><span>{{ say(W.offline) }}</span></a>
        </section>
        <form class="card field entry" @submit.prevent="showReveal(pasted)">
          <label for="paste">{{ say(W.revealPaste) }}</label>
          <input id="paste" v-model="pasted" type="text" autocomplete="off" autocapitalize="off" spellcheck="false" required />
          <button type="submit" class="button">{{ say(W.revealGo) }}</button>
        </form>
      </div>

      <section v-else-if="state.step === 'fetching' || state.step === 'working'" class="card narrow">
        <h2><label for="progress">{{ say(state.step === 'fetching' ? W.fetching : W.working) }} {{ percent }}%</label></h2>
        <progress id="progress" max="100" :value="percent"></progress>
        <p class="soft">{{ say(fileLabel(state.file)) }}</p>
        <p v-if="state.progress.ballots > 0">{{ state.progress.ballots }} {{ say(W.ballots) }}</p>
        <p v-if="state.step === 'working' && state.timeLeft">{{ say(state.timeLeft) }}</p>
        <p>{{ say(W.local) }}</p>
        <button type="button" class="button" @click="stop">{{ say(W.stop) }}</button>
      </section>

      <template v-else-if="opened">
        <ReportScreen :opened="opened" :file="state.file" :held="held" :holds="holds" :damaged="damaged" :verdict="verdict" :conclusion="conclusion" @kept="keep" />
        <p><button type="button" class="button" @click="again">{{ say(W.again) }}</button></p>
      </template>
      <VersionLine />
    </main>
  </PhoneFrame>
</template>
