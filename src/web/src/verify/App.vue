<script setup lang="ts">
/** The auditor's page: a file is opened, checked from its first byte, and every check shown with its meaning. */
import { computed, nextTick, onMounted, ref, watch } from 'vue';
import { ARCHIVE_CHECKS, type Words } from '../audit/archive/checks.ts';
import { STAGE_WORDS } from '../audit/archive/report.ts';
import { RECORD_CHECKS } from '../audit/record/checks.ts';
import { isDamaged, RECORD_STAGE_WORDS } from '../audit/record/report.ts';
import { isWrong, type Ran } from '../audit/report.ts';
import { said, shown, type Said } from '../audit/said.ts';
import ReadingTools from '../base/ReadingTools.vue';
import ServiceBanner from '../base/ServiceBanner.vue';
import { lang, langOf, say } from '../base/lang.ts';
import ArchiveChecks from './parts/ArchiveChecks.vue';
import ArchiveTotals from './parts/ArchiveTotals.vue';
import CheckList from './parts/CheckList.vue';
import FilePick from './parts/FilePick.vue';
import HeldPart from './parts/HeldPart.vue';
import IndependentPart from './parts/IndependentPart.vue';
import ItemPart from './parts/ItemPart.vue';
import LimitsPart from './parts/LimitsPart.vue';
import RemarksPart from './parts/RemarksPart.vue';
import RevealPart from './parts/RevealPart.vue';
import TurnoutPart from './parts/TurnoutPart.vue';
import { useSession } from './session.ts';
import { SIGNS, W } from './words.ts';
import { isSingleFile } from './work/start.ts';

const { state, opened, held, reveal, revealed, holds, open, keep, begin, showReveal, stop, again } = useSession();
onMounted(begin);

const verdict = ref<HTMLElement>();
const pasted = ref('');

const election = computed(() => {
  const own = opened.value;
  return own && (own.kind === 'record' ? own.report.archives[0].election : own.report.election);
});

const facts = computed((): readonly (readonly [Said, string])[] => {
  const own = opened.value;
  if (!own) return [];
  const stage = own.kind === 'record' ? RECORD_STAGE_WORDS[own.report.stage] : STAGE_WORDS[own.report.stage];
  const { trustees } = own.kind === 'record' ? own.report.archives[0] : own.report;
  return [
    [W.file, state.file],
    ...(election.value
      ? ([
          [W.election, election.value.parameters.name],
          [W.id, election.value.parameters.uuid],
          [W.fingerprint, election.value.phi],
        ] as const)
      : []),
    ...(own.kind === 'record' && own.report.remarks.rules
      ? ([[W.rules, say(rulesOf(own.report.remarks.rules))]] as const)
      : []),
    ...(trustees.length > 0 ? ([[W.trustees, trusteesOf(trustees)]] as const) : []),
    [W.stage, say(stage)],
  ];
});

const rulesOf = ({ id, name }: { readonly id: string; readonly name: string }): Said =>
  said(`${shown(name)}（${id}）`, `${shown(name)} (${id})`);

/** How many, and who, as far as they gave a name. */
function trusteesOf(names: readonly (string | undefined)[]): string {
  const all = say(said(`${names.length} 位`, String(names.length)));
  if (names.every((name) => name === undefined)) return all;
  return `${all}：${names.map((name) => name ?? say(W.unnamed)).join(say(said('、', ', ')))}`;
}

/** Praise of the record would contradict a receipt that it breaks. */
const conclusion = computed((): Said => {
  const own = opened.value;
  if (!own) return said('', '');
  if (!own.valid || holds.value) return own.conclusion;
  return held.value.every(({ holds: good, needs }) => good || needs !== undefined) ? W.notCompared : W.disagrees;
});

/** Whether the file itself is damaged. The other checks then fail because of that, and their findings would blame somebody. */
const damaged = computed(() => opened.value?.kind === 'record' && isDamaged(opened.value.report.checks));

const shownFirst = ({ check }: { readonly check: string }): boolean => !damaged.value || check === 'container';

/** The names of the checks that did not pass. */
const failing = computed((): string[] => {
  const own = opened.value;
  if (!own || damaged.value) return [];
  const names = (checks: readonly Ran<string, unknown>[], words: Readonly<Record<string, Words>>, before = ''): string[] =>
    checks.filter(isWrong).map(({ check }) => before + say((words[check] as Words).name));
  if (own.kind === 'archive') return names(own.report.checks, ARCHIVE_CHECKS);
  const [people, area] = own.report.archives;
  return [
    ...names(own.report.checks, RECORD_CHECKS),
    ...names(people.checks, ARCHIVE_CHECKS, `${say(W.byPeople)} `),
    ...names(area.checks, ARCHIVE_CHECKS, `${say(W.byArea)} `),
    ...held.value.filter(({ holds: good }) => !good).map(({ what }) => say(W[what])),
  ];
});

const percent = computed(() => Math.floor(state.progress.part * 100));

watch(
  () => state.step,
  async (step) => {
    await nextTick();
    // The verdict is read aloud, and the keyboard goes on from there.
    if (step === 'done') verdict.value?.focus();
  },
);
watch(lang, () => (document.title = `${say(W.title)} · ${say(said('业票', 'Yepiao'))}`), { immediate: true });

/** What is read aloud: how to begin, or what was found and what was decided. */
function aloud(): string {
  const own = opened.value;
  if (!own) return [W.title, W.intro, W.local].map(say).join('\n');
  const items = own.kind === 'record' && own.valid ? (own.report.items ?? []) : [];
  const sentences = items.flatMap((item) => item.sentences);
  return [holds.value ? W.good : damaged.value ? W.damaged : W.bad, ...sentences, conclusion.value].map(say).join('\n');
}

function save(): void {
  if (!opened.value) return;
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([opened.value.machine], { type: 'application/json' }));
  link.download = `${state.file}.verify.json`;
  link.click();
  URL.revokeObjectURL(link.href);
}
</script>

<template>
  <header>
    <ServiceBanner v-if="!isSingleFile" />
    <h1>{{ say(W.title) }}</h1>
    <ReadingTools :reads="aloud" />
  </header>

  <main>
    <p v-if="state.problem" class="band failed" role="alert"><span aria-hidden="true">{{ SIGNS.failed }}</span> {{ say(state.problem) }}</p>

    <template v-if="reveal !== undefined">
      <RevealPart :revealed="revealed" @files="open" />
      <p v-if="state.step === 'start'"><button type="button" class="button" @click="again">{{ say(W.title) }}</button></p>
    </template>

    <section v-if="state.step === 'start' && reveal === undefined">
      <p>{{ say(W.intro) }}</p>
      <FilePick :label="W.choose" :hint="W.drop" main @files="open" />
      <p>{{ say(W.local) }}</p>
      <p v-if="!isSingleFile"><a href="/yepiao-verify.html" download>{{ say(W.offline) }}</a></p>
      <form class="paste" @submit.prevent="showReveal(pasted)">
        <label for="paste">{{ say(W.revealPaste) }}</label>
        <input id="paste" v-model="pasted" type="text" autocomplete="off" autocapitalize="off" spellcheck="false" required />
        <button type="submit" class="button">{{ say(W.revealGo) }}</button>
      </form>
    </section>

    <section v-else-if="state.step === 'fetching' || state.step === 'working'">
      <p class="file">{{ state.file }}</p>
      <label for="progress">{{ say(state.step === 'fetching' ? W.fetching : W.working) }} {{ percent }}%</label>
      <progress id="progress" max="100" :value="percent"></progress>
      <p v-if="state.progress.ballots > 0">{{ state.progress.ballots }} {{ say(W.ballots) }}</p>
      <p v-if="state.step === 'working' && state.timeLeft">{{ say(state.timeLeft) }}</p>
      <p>{{ say(W.local) }}</p>
      <button type="button" class="button" @click="stop">{{ say(W.stop) }}</button>
    </section>

    <template v-else-if="opened">
      <p ref="verdict" class="band" :class="holds ? 'passed' : 'failed'" tabindex="-1" role="status">
        <span aria-hidden="true">{{ SIGNS[holds ? 'passed' : 'failed'] }}</span> {{ say(holds ? W.good : damaged ? W.damaged : W.bad) }}
        <span v-if="failing.length > 0" class="which">{{ say(W.notPassed) }}{{ failing.join(say(said('、', ', '))) }}</span>
        <a href="#conclusion">{{ say(W.toConclusion) }}</a>
      </p>

      <section aria-labelledby="facts">
        <h2 id="facts">{{ say(W.facts) }}</h2>
        <dl class="facts">
          <template v-for="([label, fact], index) in facts" :key="index">
            <dt>{{ say(label) }}</dt>
            <dd :lang="langOf({ zh: fact, en: fact })">{{ fact }}</dd>
          </template>
        </dl>
      </section>

      <template v-if="opened.kind === 'record' && !damaged">
        <section v-if="opened.report.items" aria-labelledby="result">
          <h2 id="result">{{ say(W.result) }}</h2>
          <p v-if="!opened.valid" class="warning">{{ SIGNS.failed }} {{ say(W.notRelied) }}</p>
          <ItemPart v-for="(item, index) in opened.report.items" :key="index" :item="item" :number="index + 1" />
        </section>
        <section aria-labelledby="turnout">
          <h2 id="turnout">{{ say(W.turnout) }}</h2>
          <p v-if="!opened.valid" class="warning">{{ SIGNS.failed }} {{ say(W.notRelied) }}</p>
          <TurnoutPart :report="opened.report" />
        </section>
        <RemarksPart :report="opened.report" :valid="opened.valid" />
      </template>
      <ArchiveTotals v-else-if="opened.kind === 'archive'" :report="opened.report" :valid="opened.valid" />

      <section aria-labelledby="checks">
        <h2 id="checks">{{ say(W.checks) }}</h2>
        <p>{{ say(W.checksHint) }}</p>
        <template v-if="opened.kind === 'record'">
          <CheckList :checks="opened.report.checks.filter(shownFirst)" :words="RECORD_CHECKS" />
          <component :is="damaged ? 'details' : 'div'">
            <summary v-if="damaged">{{ say(W.stillBad) }}</summary>
            <CheckList v-if="damaged" :checks="opened.report.checks.filter((ran) => !shownFirst(ran))" :words="RECORD_CHECKS" />
            <ArchiveChecks :report="opened.report.archives[0]" :title="W.byPeople" file="people.bel" />
            <ArchiveChecks :report="opened.report.archives[1]" :title="W.byArea" file="area.bel" />
          </component>
        </template>
        <CheckList v-else :checks="opened.report.checks" :words="ARCHIVE_CHECKS" />
        <p class="save">
          <button type="button" class="button" @click="save">{{ say(W.save) }}</button>
          <span class="hint">{{ say(W.saveHint) }}</span>
        </p>
      </section>

      <LimitsPart :kind="opened.kind" />
      <HeldPart v-if="opened.kind === 'record'" :held="held" @files="keep" />
      <IndependentPart :kind="opened.kind" :file="state.file" />

      <section aria-labelledby="conclusion">
        <h2 id="conclusion">{{ say(W.conclusion) }}</h2>
        <p class="band conclusion" :class="holds ? 'passed' : 'failed'">
          <span aria-hidden="true">{{ SIGNS[holds ? 'passed' : 'failed'] }}</span> {{ say(conclusion) }}
        </p>
        <p><button type="button" class="button" @click="again">{{ say(W.again) }}</button></p>
      </section>
    </template>
  </main>
</template>
