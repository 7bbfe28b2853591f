<script setup lang="ts">
/**
 * Check the roll (核对名册): the user confirms an uploaded file's columns, answers questions about its rows, and then
 * reviews and applies the changes.
 */
import { FileSpreadsheet } from 'lucide';
import { computed, shallowRef, useTemplateRef, watch } from 'vue';
import { said } from '../../audit/said.ts';
import { ask, type Schema } from '../../base/asked.ts';
import { area, count } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import ShareMeter from '../../base/parts/ShareMeter.vue';
import { linkTo } from '../link.ts';
import PageActions from '../parts/PageActions.vue';
import { loadQuestions } from '../roll/namesakes/questions.ts';
import { quiet } from '../told.ts';
import { isInGroup, loadWork, usePlace } from '../work.ts';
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
import { T } from './words.ts';

const { community, import: id } = defineProps<{ community: string; import: string }>();
const draft = useDraftImport({ community, import: id });
const { asked } = draft;
const context = usePlace();
const mayDecide = computed(() => isInGroup(context.community.value));
const hasUnknownColumns = computed(() => asked.value?.causes?.causes.some((cause) => !isAboutRows(cause)) ?? false);
const warnings = computed(() => asked.value?.upload.preview?.notes.filter(({ check }) => check) ?? []);
const showsQuestions = computed(
  () => mayDecide.value && !hasUnknownColumns.value && (asked.value?.causes?.waiting ?? 0) > 0,
);

const queue = useQueue(draft);
const { current } = queue;
const decisions = useTemplateRef<{ show: () => Promise<void> }>('decisions');
const fileName = fileNames.get(id);

const appliedVersion = shallowRef<Schema<'RollVersion'>>();
/**
 * The number of voter pairs with overlapping ownership. It is copied because applying the import removes the preview.
 */
const overlaps = shallowRef(0);
watch(
  () => asked.value?.upload.preview?.overlaps,
  (pairs) => (overlaps.value = pairs ?? overlaps.value),
  { immediate: true },
);

const namesakes = ask(async () => (appliedVersion.value ? loadQuestions(community) : undefined));
const hasNamesakes = computed(() => namesakes.value?.items.some((question) => !question.is_answered) ?? false);

function onApplied(version: Schema<'RollVersion'>): void {
  appliedVersion.value = version;
  void namesakes.again();
  // The last answer can no longer be undone.
  quiet();
  void loadWork();
}
/** The draft poll that the roll can be published for next. */
const draftPoll = computed(() => context.community.value?.polls.find((poll) => poll.state === 'draft')?.poll);

const KINDS = [
  ['residential', T.flats],
  ['shop', T.shops],
  ['parking', T.parking],
  ['storage', T.storage],
] as const;
const describeUnits = ({ units: found }: Schema<'ImportPreview'>): string =>
  KINDS.filter(([kind]) => found[kind])
    .map(([kind, name]) => `${count(found[kind] ?? 0)} ${say(name)}`)
    .join(say(said('，', ', ')));
const votingTotals = (roll: Schema<'ImportPreview'> | Schema<'RollVersion'>): Schema<'Weights'> =>
  roll.parking_counts ? roll.with_parking : roll.without_parking;

const rowCount = computed(() => {
  const { taken: rows = 0, waiting = 0, held = 0 } = asked.value?.causes ?? {};
  return rows + waiting + held + (asked.value?.upload.preview?.left_out ?? 0);
});

const describeWaiting = (rows: number) =>
  said(
    `还有 ${count(rows)} 行要问${mayDecide.value ? '您' : '清楚'}，答完就能导入`,
    `${count(rows)} row${rows === 1 ? '' : 's'} to review before the roll can be used`,
  );
const describeProgress = (rows: number) =>
  said(`${count(rowCount.value)} 行已收 ${count(rows)} 行`, `${count(rows)} of ${count(rowCount.value)} rows accepted`);
const describeLeftOut = (rows: number) => said(`不收 ${count(rows)} 行`, `${count(rows)} left out`);
const describeOverlaps = (pairs: number) =>
  said(
    `有 ${count(pairs)} 对业主的产权人部分相同。采用以后要逐对确认算两票，才能公布名册。`,
    `Pairs of voters with overlapping ownership: ${count(pairs)}. Before publishing the roll, you must confirm that each pair counts as two separate voters.`,
  );
const describeVersion = (version: Schema<'RollVersion'>) =>
  said(
    `业主名册第 ${version.number} 版，${count(votingTotals(version).people)} ${T.voters.zh}`,
    `Version ${version.number} of the roll, ${count(votingTotals(version).people)} ${T.voters.en}`,
  );
</script>

<template>
  <h1 class="unseen">{{ say(T.check) }}</h1>
  <AskedPart v-slot="{ value: { upload, causes } }" :asked="asked">
    <template v-if="upload.preview && causes">
      <PageActions v-if="mayDecide">
        <span v-if="fileName" class="soft import-file" lang="zh-CN"
          ><AppIcon :icon="FileSpreadsheet" /> {{ fileName }}</span
        >
        <RouterLink class="button" :to="linkTo('roll/import', community)">{{ say(T.otherFile) }}</RouterLink>
      </PageActions>
      <section v-if="causes.waiting > 0" class="card import-verdict" aria-labelledby="verdict">
        <div class="grow">
          <h2 id="verdict">{{ say(hasUnknownColumns ? T.columnsFirst : describeWaiting(causes.waiting)) }}</h2>
          <p>{{ say(mayDecide ? T.answersSaved : T.groupAnswers) }}</p>
        </div>
        <div v-if="!hasUnknownColumns" class="progress">
          <p class="row small">
            <b>{{ say(describeProgress(causes.taken)) }}</b>
            <span v-if="upload.preview.left_out > 0" class="end">{{
              say(describeLeftOut(upload.preview.left_out))
            }}</span>
          </p>
          <ShareMeter :part="causes.taken + upload.preview.left_out" :whole="rowCount" />
        </div>
      </section>
      <WarningsPart :warnings="warnings" />
      <div v-if="showsQuestions" class="grid import-ask">
        <QueuePart :queue="queue" @revise="decisions?.show()"><QuestionsPart :draft="draft" /></QueuePart>
        <QuestionCard v-if="current" :path="draft.path" :queue="queue" :asked="current" />
        <p v-else class="card" role="status">{{ say(queue.problem.value ?? T.reading) }}</p>
      </div>
      <section v-else class="card" aria-labelledby="gives">
        <h2 id="gives">{{ say(T.previewHeading) }}</h2>
        <p class="gives">
          <strong>{{ describeUnits(upload.preview) || '0' }}</strong>
          <span>{{ count(votingTotals(upload.preview).people) }} {{ say(T.voters) }}</span>
          <span>{{ say(area(votingTotals(upload.preview).area_centi_m2)) }}</span>
        </p>
        <p v-if="causes.waiting > 0" class="soft">{{ say(T.notCounted) }}</p>
        <p v-if="upload.preview.overlaps > 0" class="panel">{{ say(describeOverlaps(upload.preview.overlaps)) }}</p>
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
      <h2>{{ upload.state === 'taken' ? '✓ ' : '' }}{{ say(upload.state === 'taken' ? T.rollInUse : T.discarded) }}</h2>
      <p v-if="appliedVersion">{{ say(describeVersion(appliedVersion)) }}</p>
      <h3>{{ say(T.nextSteps) }}</h3>
      <ul class="lines">
        <li v-if="hasNamesakes"
          ><RouterLink class="button main" :to="linkTo('roll/namesakes', community)">{{
            say(T.toNamesakes)
          }}</RouterLink></li
        >
        <li v-else-if="appliedVersion && overlaps > 0"
          ><RouterLink class="button main" :to="linkTo('roll/overlaps', community)">{{
            say(T.toOverlaps)
          }}</RouterLink></li
        >
        <li v-if="upload.state === 'taken' && draftPoll"
          ><RouterLink
            class="button"
            :class="{ main: overlaps === 0 && !hasNamesakes }"
            :to="linkTo('', community, draftPoll)"
            >{{
              say(T.backToPoll)
            }}</RouterLink
          ></li
        >
        <li v-if="upload.state === 'taken'"
          ><RouterLink :to="linkTo('roll', community)">{{ say(T.seeRoll) }}</RouterLink></li
        >
        <li><RouterLink to="/">{{ say(T.toToday) }}</RouterLink></li>
        <li><RouterLink :to="linkTo('roll/import', community)">{{ say(T.uploadAnother) }}</RouterLink></li>
      </ul>
    </section>
  </AskedPart>
</template>
