<script setup lang="ts">
/** Shows an audit's verdict, any failures, the user's ballot and the result. Other details are collapsed. */
import { ListChecks, LockKeyhole } from 'lucide';
import { computed, ref } from 'vue';
import { isWeighted } from '../../audit/archive/report.ts';
import { ARCHIVE_LIMITS, RECORD_LIMITS } from '../../audit/limits.ts';
import { keyFactsOf, notesOf, warningsOf } from '../../audit/record/warnings.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import { saveBytes } from '../../base/save.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { ownTracker } from '../../public/check/own.ts';
import { nameChecks, sortChecks } from '../checks.ts';
import { EDITION_TEXTS, hasPrivateAreas } from '../edition.ts';
import { describePoll } from '../sheet/poll.ts';
import WarningList from '../sheet/WarningList.vue';
import { W as VERIFY_TEXTS } from '../words.ts';
import type { Audited, Held } from '../work/messages.ts';
import ArchiveTotals from './ArchiveTotals.vue';
import BallotLookup from './BallotLookup.vue';
import CheckList from './CheckList.vue';
import FactsPart from './FactsPart.vue';
import FiguresPart from './FiguresPart.vue';
import HeldPart from './HeldPart.vue';
import IndependentPart from './IndependentPart.vue';
import LimitsPart from './LimitsPart.vue';
import RemarksPart from './RemarksPart.vue';
import ReportActions from './ReportActions.vue';
import ResultCards from './ResultCards.vue';
import VerdictCard from './VerdictCard.vue';

const { opened, file, held, tracker, damaged, conclusion } = defineProps<{
  opened: Audited;
  file: string;
  /** The record, if the page downloaded it. */
  fetched: Blob | undefined;
  held: readonly (Held & { readonly name: string })[];
  /** The tracker of the receipt that the reader opened last. */
  tracker: string | undefined;
  /** Whether the file is valid and matches everything that was compared with it. */
  holds: boolean;
  /** The record is valid, but its result is in doubt, or something that was saved could not be compared with it. */
  isUndecided: boolean;
  damaged: boolean;
  verdict: Bilingual;
  conclusion: Bilingual;
}>();
defineEmits<{ kept: [files: File[]] }>();

const SAVE_RECORD = bilingual('保存这份选举档案', 'Save this record');

const record = computed(() => (opened.kind === 'record' && !damaged ? opened.report : undefined));
const restriction = computed(() => {
  if (opened.kind === 'record') return hasPrivateAreas(opened.report) ? EDITION_TEXTS.doNotPost : undefined;
  return isWeighted(opened.report) ? EDITION_TEXTS.doNotPostArchive : undefined;
});
const printsExactAreas = ref(false);
const sheet = computed(() =>
  opened.kind === 'record'
    ? describePoll(opened, held, damaged, conclusion, printsExactAreas.value ? 'exact' : 'public')
    : undefined,
);
const poll = computed(() => record.value?.archives[0].election?.parameters.uuid ?? '');
const warnings = computed(() => (record.value ? warningsOf(record.value) : []));
/** If the user's ballot is known, it is shown above the warnings so that it fits on the first screen. */
const hasOwnBallot = computed(() => Boolean(tracker ?? ownTracker(poll.value)));

const checks = computed(() => sortChecks(opened, damaged));
const failing = computed(() =>
  damaged
    ? []
    : [
        ...nameChecks(checks.value.failed),
        ...held.filter(({ holds, isOtherPoll }) => !holds && !isOtherPoll).map(({ what }) => VERIFY_TEXTS[what]),
      ],
);
const passed = computed(() => {
  const count = checks.value.others.flatMap((group) => group.checks).filter(({ status }) => status === 'passed').length;
  return bilingual(`${count} 项通过`, `${count} passed`);
});

function save(): void {
  const limits = (opened.kind === 'record' ? RECORD_LIMITS : ARCHIVE_LIMITS).map(({ code, what }) => ({
    code,
    text: what.en,
  }));
  saveBytes(
    new Blob([JSON.stringify({ ...opened.machine, not_proven: limits })], { type: 'application/json' }),
    `${file}.verify.json`,
  );
}
</script>

<template>
  <VerdictCard :opened="opened" :holds="holds" :is-undecided="isUndecided" :verdict="verdict" :failing="failing" />
  <p v-if="restriction" class="note">
    <AppIcon :icon="LockKeyhole" />{{ t(restriction) }}
  </p>
  <section v-if="checks.failed.length > 0" class="card" aria-labelledby="failures">
    <h2 id="failures">{{ t(VERIFY_TEXTS.failures) }}</h2>
    <CheckList v-for="(group, index) in checks.failed" :key="index" v-bind="group" />
  </section>

  <WarningList v-if="!hasOwnBallot" :warnings="warnings" />
  <BallotLookup
    v-if="record"
    :key="tracker ?? ''"
    :tracker="tracker"
    :report="record"
    :poll="poll"
    :valid="opened.valid"
  />
  <WarningList v-if="hasOwnBallot" :warnings="warnings" />
  <ReportActions :sheet="sheet" :fetched="fetched" :file-name="file" :save-label="SAVE_RECORD">
    <label v-if="record?.items && opened.valid && hasPrivateAreas(record)" class="exact-areas">
      <input v-model="printsExactAreas" type="checkbox" />{{ t(EDITION_TEXTS.printExact) }}
    </label>
  </ReportActions>
  <template v-if="record">
    <ResultCards v-if="opened.valid && record.items" :report="record" />
    <p v-for="(line, index) in notesOf(record)" :key="`note${index}`">{{ t(line) }}</p>
    <p v-for="(line, index) in keyFactsOf(record)" :key="`fact${index}`" class="hint">{{ t(line) }}</p>
  </template>
  <ArchiveTotals v-else-if="opened.kind === 'archive'" :report="opened.report" :valid="opened.valid" />

  <FactsPart :opened="opened" :file="file" />
  <template v-if="record">
    <FiguresPart :report="record" :valid="opened.valid" />
    <RemarksPart :report="record" :valid="opened.valid" />
  </template>
  <FoldPart
    :title="t(damaged ? VERIFY_TEXTS.stillBad : VERIFY_TEXTS.checks)"
    :hint="damaged ? undefined : t(passed)"
    :icon="ListChecks"
  >
    <p>{{ t(VERIFY_TEXTS.checksHint) }}</p>
    <CheckList v-for="(group, index) in checks.others" :key="index" v-bind="group" />
    <button type="button" class="button" @click="save">{{ t(VERIFY_TEXTS.save) }}</button>
    <p class="hint">{{ t(restriction ?? VERIFY_TEXTS.saveHint) }}</p>
  </FoldPart>
  <section
    class="card band conclusion"
    :class="isUndecided ? 'open' : holds ? 'passed' : 'failed'"
    aria-labelledby="conclusion"
  >
    <h2 id="conclusion">{{ t(VERIFY_TEXTS.conclusion) }}</h2>
    <p>{{ t(conclusion) }}</p>
    <p v-if="holds">{{ t(VERIFY_TEXTS.scope) }}</p>
  </section>
  <LimitsPart :kind="opened.kind" />
  <HeldPart v-if="opened.kind === 'record'" :held="held" @files="$emit('kept', $event)" />
  <IndependentPart :kind="opened.kind === 'record' ? opened.report.edition : 'archive'" :file="file" />
</template>
