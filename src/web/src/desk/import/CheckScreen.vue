<script setup lang="ts">
/**
 * Check the roll (核对名册): the user confirms an uploaded file's columns, answers questions about its rows, and then
 * reviews and applies the changes.
 */
import { FileSpreadsheet } from 'lucide';
import { computed, shallowRef, useTemplateRef } from 'vue';
import { useRouter } from 'vue-router';
import { area, count } from '../../base/figures.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import ShareMeter from '../../base/parts/ShareMeter.vue';
import type { Schema } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { linkTo } from '../link.ts';
import PageActions from '../parts/PageActions.vue';
import { useCommunity } from '../parts/place.ts';
import { loadQuestions } from '../roll/namesakes/questions.ts';
import { votingTotals } from '../roll/voters.ts';
import NextTaskLink from '../today/NextTaskLink.vue';
import { listSetupTasks } from '../today/tasks.ts';
import { quiet, tell } from '../told.ts';
import { labelled } from '../words.ts';
import { loadWork } from '../work.ts';
import TotalsNote from '../roll/totals/TotalsNote.vue';
import ColumnsPart from './ColumnsPart.vue';
import CorrectionsPart from './CorrectionsPart.vue';
import DecisionsPart from './DecisionsPart.vue';
import { useDraftImport } from './draft-import.ts';
import { fileNames } from './files.ts';
import './import.css';
import KeysPart from './KeysPart.vue';
import NotesPart from './NotesPart.vue';
import QuestionCard from './QuestionCard.vue';
import QuestionsPart from './QuestionsPart.vue';
import { isAboutRows, useQueue } from './queue.ts';
import QueuePart from './QueuePart.vue';
import TakePart from './TakePart.vue';
import WarningsPart from './WarningsPart.vue';
import { TEXTS } from './words.ts';
import '../term/verdict.css';

const { community, import: id } = defineProps<{ community: string; import: string }>();
const draft = useDraftImport({ community, import: id });
const { query } = draft;
const { overview, isEditor: mayDecide } = useCommunity();
const hasUnknownColumns = computed(() => query.value?.causes?.causes.some((cause) => !isAboutRows(cause)) ?? false);
const warnings = computed(() => query.value?.upload.preview?.notes.filter(({ check }) => check) ?? []);
const showsQuestions = computed(
  () => mayDecide.value && !hasUnknownColumns.value && (query.value?.causes?.waiting ?? 0) > 0,
);

const queue = useQueue(draft);
const { current } = queue;
const decisions = useTemplateRef<{ show: () => Promise<void> }>('decisions');
const fileName = fileNames.get(id);

const router = useRouter();
const appliedVersion = shallowRef<Schema<'RollVersion'>>();

/** Opens the next step, if the roll raises questions or the community is still being set up. */
async function onApplied(version: Schema<'RollVersion'>): Promise<void> {
  // The last answer can no longer be undone.
  quiet();
  const [namesakes] = await Promise.all([loadQuestions(community).catch(() => undefined), loadWork()]);

  const setupStep = version.number === 1 ? listSetupTasks(overview.value)[0]?.to : undefined;
  const hasNamesakes = namesakes?.items.some((question) => !question.is_answered);
  const next = hasNamesakes ? linkTo('roll/namesakes', community) : setupStep;
  if (next) {
    await router.replace(next);
    tell(labelled(TEXTS.rollInUse, describeVersion(version)));
  } else appliedVersion.value = version;
}

const KINDS = [
  ['residential', TEXTS.flats],
  ['shop', TEXTS.shops],
  ['parking', TEXTS.parking],
  ['storage', TEXTS.storage],
] as const;
const describeUnits = ({ units: found }: Schema<'ImportPreview'>): string =>
  KINDS.filter(([kind]) => found[kind])
    .map(([kind, name]) => `${count(found[kind] ?? 0)} ${t(name)}`)
    .join(t(bilingual('，', ', ')));

const rowCount = computed(() => {
  const { taken: rows = 0, waiting = 0, held = 0 } = query.value?.causes ?? {};
  return rows + waiting + held + (query.value?.upload.preview?.left_out ?? 0);
});

const describeWaiting = (rows: number) =>
  bilingual(
    `还有 ${count(rows)} 行要问${mayDecide.value ? '您' : '清楚'}，答完就能导入`,
    `${count(rows)} row${rows === 1 ? '' : 's'} to review before the roll can be used`,
  );
const describeProgress = (rows: number) =>
  bilingual(
    `${count(rowCount.value)} 行已收 ${count(rows)} 行`,
    `${count(rows)} of ${count(rowCount.value)} rows accepted`,
  );
const describeLeftOut = (rows: number) => bilingual(`不收 ${count(rows)} 行`, `${count(rows)} left out`);
const describeOverlaps = (pairs: number) =>
  bilingual(
    `有 ${count(pairs)} 对业主的产权人部分相同。采用以后要逐对确认算两票，才能公布名册。`,
    `Pairs of voters with overlapping ownership: ${count(pairs)}. Before publishing the roll, you must confirm that each pair counts as two separate voters.`,
  );
const describeVersion = (version: Schema<'RollVersion'>) =>
  bilingual(
    `业主名册第 ${version.number} 版，${count(votingTotals(version).people)} ${TEXTS.voters.zh}`,
    `Version ${version.number} of the roll, ${count(votingTotals(version).people)} ${TEXTS.voters.en}`,
  );
</script>

<template>
  <h1 class="unseen">{{ t(TEXTS.check) }}</h1>
  <AskedPart v-slot="{ value: { upload, causes } }" :asked="query">
    <template v-if="upload.preview && causes">
      <PageActions v-if="mayDecide">
        <span v-if="fileName" class="soft import-file" lang="zh-CN">
          <AppIcon :icon="FileSpreadsheet" />
          {{ fileName }}
        </span>
        <RouterLink class="button" :to="linkTo('roll/import', community)">{{ t(TEXTS.otherFile) }}</RouterLink>
      </PageActions>
      <section v-if="causes.waiting > 0" class="card verdict-card import-verdict" aria-labelledby="verdict">
        <div class="verdict-words">
          <h2 id="verdict">{{ t(hasUnknownColumns ? TEXTS.columnsFirst : describeWaiting(causes.waiting)) }}</h2>
          <p>{{ t(mayDecide ? TEXTS.answersSaved : TEXTS.groupAnswers) }}</p>
        </div>
        <div v-if="!hasUnknownColumns" class="progress">
          <p class="row small">
            <b>{{ t(describeProgress(causes.taken)) }}</b>
            <span v-if="upload.preview.left_out > 0" class="end">
              {{ t(describeLeftOut(upload.preview.left_out)) }}
            </span>
          </p>
          <ShareMeter :part="causes.taken + upload.preview.left_out" :whole="rowCount" />
        </div>
      </section>
      <WarningsPart v-if="!mayDecide || causes.waiting > 0" :warnings="warnings" />
      <div v-if="showsQuestions" class="grid import-ask">
        <QueuePart :queue="queue" @revise="decisions?.show()"><QuestionsPart :draft="draft" /></QueuePart>
        <QuestionCard v-if="current" :queue="queue" :asked="current" />
        <p v-else class="card" role="status">{{ t(queue.problem.value ?? TEXTS.reading) }}</p>
      </div>
      <section v-else class="card" aria-labelledby="gives">
        <h2 id="gives">{{ t(TEXTS.previewHeading) }}</h2>
        <p class="gives">
          <strong>{{ describeUnits(upload.preview) || '0' }}</strong>
          <span>{{ count(votingTotals(upload.preview).people) }} {{ t(TEXTS.voters) }}</span>
          <span>{{ t(area(votingTotals(upload.preview).area_centi_m2)) }}</span>
        </p>
        <p v-if="causes.waiting > 0" class="soft">{{ t(TEXTS.notCounted) }}</p>
        <p v-if="upload.preview.overlaps > 0" class="panel">{{ t(describeOverlaps(upload.preview.overlaps)) }}</p>
        <NotesPart :draft="draft" :preview="upload.preview" :may-decide="mayDecide" />
      </section>
      <TakePart
        v-if="mayDecide && causes.waiting === 0"
        :key="upload.preview.left_out"
        :draft="draft"
        :warnings="warnings"
        :done="onApplied"
      />
      <div class="grid import-folds">
        <CorrectionsPart v-if="upload.preview.corrected > 0" :path="draft.path" :corrected="upload.preview.corrected" />
        <ColumnsPart :draft="draft" :unknown="hasUnknownColumns" :may-decide="mayDecide">
          <NotesPart v-if="showsQuestions" :draft="draft" :preview="upload.preview" :may-decide="mayDecide" />
        </ColumnsPart>
        <KeysPart v-if="showsQuestions" />
        <DecisionsPart ref="decisions" :draft="draft" :may-decide="mayDecide" />
      </div>
    </template>
    <section v-else class="card">
      <h2>
        {{ upload.state === 'taken' ? '✓ ' : '' }}{{ t(upload.state === 'taken' ? TEXTS.rollInUse : TEXTS.discarded) }}
      </h2>
      <p v-if="appliedVersion">{{ t(describeVersion(appliedVersion)) }}</p>
      <TotalsNote v-if="upload.state === 'taken'" :community="community" />
      <NextTaskLink />
    </section>
  </AskedPart>
</template>
