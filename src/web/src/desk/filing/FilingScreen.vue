<script setup lang="ts">
/**
 * Filing (备案): staff print, sign and upload the documents, download them as a bundle, and record the office's
 * response.
 */
import { Download, Files, FolderCheck, Printer, Scale, TriangleAlert, Upload } from 'lucide';
import { computed, ref, shallowRef } from 'vue';
import { takeFiles } from '../../base/chosen-files.ts';
import { useForm } from '../../base/form.ts';
import { hasShares } from '../../base/money.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import ShareMeter from '../../base/parts/ShareMeter.vue';
import { useQuery } from '../../base/query.ts';
import { serviceNow } from '../../base/service.ts';
import { t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import { SCANS } from '../documents.ts';
import { saveDownload } from '../file.ts';
import { readPoll } from '../polls.ts';
import ShareButtons from '../scope/ShareButtons.vue';
import { maySeeExactFigures } from '../exact-figures.ts';
import { citeLaw } from '../law.ts';
import { linkTo } from '../link.ts';
import PageActions from '../parts/PageActions.vue';
import SheetButton from '../parts/SheetButton.vue';
import SheetView from '../parts/SheetView.vue';
import { readResult } from '../result/result.ts';
import { findFilingDay } from '../timeline/dates.ts';
import { isCounted } from '../timeline/progress.ts';
import { WARNING_PLACES } from '../timeline/warnings.ts';
import { tell } from '../told.ts';
import { loadWork, usePlace } from '../work.ts';
import FilesButton from './FilesButton.vue';
import './filing.css';
import FinishPart from './FinishPart.vue';
import MinutesDialog from './MinutesDialog.vue';
import OfficePart from './OfficePart.vue';
import PagesDialog from './PagesDialog.vue';
import { fetchSheets, listPapers, type Sheet } from './papers.ts';
import PapersTable from './PapersTable.vue';
import { describeDaysLeft, judgeFiling } from './verdict.ts';
import { ATTACHED, TEXTS } from './words.ts';
import '../term/verdict.css';

const { community, poll } = defineProps<{ community: string; poll: string }>();
const path = { community, poll };
/** The screen where each missing requirement can be resolved. */
const REMEDIES: Readonly<Record<string, string>> = { result_not_posted: 'notices', objections: 'objections' };
const { community: communityWork, taskList, isInGroup: mayEdit } = usePlace();

const filingQuery = useQuery(async () => {
  const [details, filing] = await Promise.all([
    readPoll(path),
    api.GET('/api/v1/communities/{community}/polls/{poll}/filing', { params: { path } }),
    loadWork(),
  ]);

  const tasks = taskList.value?.tasks ?? [];
  const due = findFilingDay(poll, tasks);
  const seesAreas =
    maySeeExactFigures(communityWork.value) ||
    (isCounted(details.state) && (await readResult(poll)).result.edition === 'full');
  const papers = listPapers(filing, details.items.some(hasShares), seesAreas);

  return {
    details,
    filing,
    papers,
    seesAreas,
    due,
    law: tasks.find((task) => due && findFilingDay(poll, [task]) === due)?.law,
    verdict: judgeFiling(details.state, filing, due, details.decided_nothing),
    ready: papers.filter(({ files }) => files > 0).length,
    counted: isCounted(details.state),
    isClosed: details.state === 'filed' || details.state === 'cancelled',
    // The list of elected members already has its own row in the table.
    warnings: filing.warnings.filter(({ key }) => key !== 'officers_missing'),
  };
});
const refresh = (): Promise<void> => filingQuery.again();

const { sending, problem, send } = useForm();
const save = (): Promise<void> =>
  send(() => saveDownload(`/api/v1/communities/${community}/polls/${poll}/filing/bundle`, t(TEXTS.fileName)));

const missingPapers = computed(
  () =>
    filingQuery.value?.papers.filter(
      ({ files, isWithheld, isRequested }) => files === 0 && !isWithheld && !isRequested,
    ) ?? [],
);
/** Printing asks for the minutes first, so staff who have written them are taken to have printed. */
const isPrinted = computed(
  () => mayEdit.value && missingPapers.value.length > 1 && !!filingQuery.value?.filing.minutes.host,
);
const chosenPages = shallowRef<File[]>([]);

async function closePages(): Promise<void> {
  chosenPages.value = [];
  await refresh();
  if (filingQuery.value?.verdict.next !== 'download' || !filingQuery.value.seesAreas) return;

  await save();
  if (!problem.value) tell(TEXTS.downloading);
}

/** Recording the office's acceptance leads straight on to the last step. */
const isJustAnswered = ref(false);
async function onAnswered(): Promise<void> {
  isJustAnswered.value = filingQuery.value?.verdict.next !== 'finish';
  await refresh();
}

const printout = shallowRef<{ html: string; name: string }>();
const print = (sheets: readonly Sheet[], name: string): Promise<void> =>
  send(async () => void (printout.value = { html: await fetchSheets(path, sheets), name }));
function printAll(): Promise<void> {
  const papers = filingQuery.value?.papers ?? [];
  // Leave out the cover checklist until everything is uploaded, or it would list the documents as missing.
  const cover: Sheet[] = papers.every(({ files }) => files > 0) ? ['checklist'] : [];
  return print([...cover, ...papers.flatMap(({ sheet }) => sheet ?? []), 'details', 'whereabouts'], t(TEXTS.allSheets));
}

/** Why the minutes dialog is open. It opens before printing if the minutes would otherwise have blanks. */
const minutesPurpose = ref<'alone' | 'to_print'>();
async function beginPrinting(): Promise<void> {
  if (mayEdit.value && !filingQuery.value?.filing.minutes.host) minutesPurpose.value = 'to_print';
  else await printAll();
}

async function onMinutesSaved(): Promise<void> {
  const shouldPrint = minutesPurpose.value === 'to_print';
  minutesPurpose.value = undefined;
  await filingQuery.again();
  if (shouldPrint) await printAll();
}
</script>

<template>
  <h1 class="unseen">{{ t(TEXTS.heading) }}</h1>
  <AskedPart
    v-slot="{ value: { details, filing, papers, seesAreas, due, law, verdict, ready, counted, isClosed, warnings } }"
    :asked="filingQuery"
  >
    <PageActions v-if="counted">
      <button
        v-if="seesAreas"
        type="button"
        class="button"
        :class="{ main: verdict.next === 'download' }"
        :disabled="sending"
        @click="save"
      >
        <AppIcon :icon="Download" />{{ t(TEXTS.download) }}
      </button>
      <label
        v-if="mayEdit && missingPapers.length > 1"
        class="button file"
        :class="{ main: verdict.next === 'print' && isPrinted }"
      >
        <AppIcon :icon="Upload" />{{ t(TEXTS.uploadAll) }}<input type="file" multiple :accept="SCANS" @change="chosenPages = takeFiles($event)" />
      </label>
      <button
        type="button"
        class="button"
        :class="{ main: verdict.next === 'print' && !isPrinted }"
        :disabled="sending"
        @click="beginPrinting"
      >
        <AppIcon :icon="Printer" />{{ t(TEXTS.printAll) }}
      </button>
    </PageActions>
    <FormProblem :problem="problem" />
    <section class="card verdict-card filing-verdict">
      <span class="tile solid minor"><AppIcon :icon="FolderCheck" /></span>
      <div class="verdict-words" role="status">
        <h2>{{ t(verdict.heading) }}</h2>
        <p>
          {{ t(mayEdit || isClosed ? verdict.advice : TEXTS.readOnlyNote) }}
          <b v-if="due && verdict.isDue">{{ t(describeDaysLeft(due, serviceNow())) }}</b>
        </p>
        <p v-if="counted && !seesAreas" class="small">{{ t(TEXTS.chairHasAreas) }}</p>
      </div>
      <FinishPart
        v-if="verdict.next === 'finish'"
        :key="filing.warnings.length"
        v-bind="path"
        :opens-at-once="isJustAnswered"
        @done="refresh"
      />
      <div v-else-if="verdict.isDue" class="progress">
        <p class="row small">
          {{ t(TEXTS.ready) }}<b class="end">{{ t(TEXTS.readyOf(ready, papers.length)) }}</b>
        </p>
        <ShareMeter :part="ready" :whole="papers.length" />
      </div>
    </section>
    <ul
      v-if="counted && details.state !== 'filed' && !details.decided_nothing && filing.gaps.length > 0"
      class="panel warn filing-gaps"
    >
      <li v-for="gap in filing.gaps" :key="gap.key">
        <AppIcon :icon="TriangleAlert" />{{ t(gap) }}
        <RouterLink v-if="REMEDIES[gap.key]" :to="linkTo(REMEDIES[gap.key] ?? '', community, poll)">
          {{ t(TEXTS.remedy) }}
        </RouterLink>
        <FilesButton
          v-else-if="gap.key === 'boxes' && filing.lacks_box_photos"
          v-bind="path"
          folder="boxes"
          :name="t(TEXTS.boxPhotos)"
          :files="0"
          :may-add="mayEdit"
          @changed="refresh"
        />
      </li>
    </ul>
    <template v-if="details.state !== 'cancelled' && (!details.decided_nothing || filing.dealings.length > 0)">
      <div class="grid filing-main">
        <PapersTable
          v-bind="path"
          :papers="papers"
          :may-edit="mayEdit"
          :is-counted="counted"
          :has-minutes="filing.minutes.host !== ''"
          @print="(sheet, name) => print([sheet], name)"
          @write="minutesPurpose = 'alone'"
          @changed="refresh"
        />
        <OfficePart
          v-bind="path"
          :state="details.state"
          :counted-at="details.periods.find(({ period }) => period === 'filing')?.began"
          :filing="filing"
          :may-edit="mayEdit"
          @changed="onAnswered"
        />
      </div>
      <div v-if="counted" class="grid filing-folds">
        <FoldPart :icon="Files" :title="t(TEXTS.attached)" :hint="t(TEXTS.attachedHint)">
          <p>{{ t(TEXTS.bundleContents) }}</p>
          <SheetButton v-for="(name, sheet) in ATTACHED" :key="sheet" v-bind="path" :sheet="sheet" :name="t(name)" />
          <ShareButtons v-if="details.items.some(hasShares)" v-bind="path" />
        </FoldPart>
        <FoldPart
          v-if="warnings.length > 0"
          :icon="TriangleAlert"
          :title="t(TEXTS.warnings(warnings.length))"
          :hint="t(TEXTS.warningsHint)"
          :open="verdict.next === 'download' || undefined"
        >
          <ul class="lines">
            <li v-for="warning in warnings" :key="warning.en">
              {{ t(warning) }}
              <RouterLink
                v-if="WARNING_PLACES[warning.key] && details.state !== 'filed'"
                :to="linkTo(WARNING_PLACES[warning.key] ?? '', community, poll)"
              >
                {{ t(TEXTS.remedy) }}
              </RouterLink>
            </li>
          </ul>
        </FoldPart>
        <FoldPart v-if="law" :icon="Scale" :title="t(TEXTS.basis)">
          <p>{{ t(citeLaw(law)) }}</p>
          <p>{{ t(TEXTS.askOffice) }}</p>
        </FoldPart>
      </div>
    </template>
    <PagesDialog
      v-if="chosenPages.length > 0"
      v-bind="path"
      :files="chosenPages"
      :papers="missingPapers"
      @close="closePages"
      @done="closePages"
    />
    <MinutesDialog
      v-if="minutesPurpose"
      v-bind="path"
      :minutes="filing.minutes"
      :version="filing.minutes_version"
      @close="minutesPurpose = undefined"
      @done="onMinutesSaved"
    />
  </AskedPart>
  <SheetView v-if="printout" :html="printout.html" :name="printout.name" prints-at-once @close="printout = undefined" />
</template>
