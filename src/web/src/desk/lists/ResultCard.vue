<script setup lang="ts">
/** Shows a closed consultation's totals, its outcome if it was a vote, and the summary table for the authorities. */
import { ClipboardCheck } from 'lucide';
import { useRouter } from 'vue-router';
import { useForm } from '../../base/form.ts';
import { describeMajority, TEXTS as PUBLIC } from '../../community/lists/words.ts';
import { t } from '../../i18n/index.ts';
import { saveDraft } from '../draft.ts';
import { saveDownload, saveSheet } from '../file.ts';
import { linkTo } from '../link.ts';
import PrintButton from '../parts/PrintButton.vue';
import VerdictCard from '../term/VerdictCard.vue';
import { COLON } from '../words.ts';
import { draftKey, toListFields } from './form.ts';
import { listFileUrl, toSheetPath, type ListPath, type NamedList, type Totals } from './list.ts';
import TotalsTable from './TotalsTable.vue';
import VerdictLine from './VerdictLine.vue';
import { TEXTS } from './words.ts';

const { path, list } = defineProps<{ path: ListPath; list: NamedList; totals: Totals; mayAct: boolean }>();
const router = useRouter();
const { sending, problem, send } = useForm();
const saveXlsx = (): Promise<void> =>
  send(() => saveSheet(listFileUrl(path, 'table.xlsx'), `${list.title} ${t(TEXTS.table)}`));
const saveCsv = (): Promise<void> => send(() => saveDownload(listFileUrl(path, 'table.csv'), `${list.title}.csv`));

function copyToNewDraft(): void {
  saveDraft(draftKey(path.community), toListFields(list));
  void router.push(linkTo('lists/new', path.community));
}
</script>

<template>
  <template v-if="totals.verdict && list.subject">
    <VerdictLine :path="path" :verdict="totals.verdict" :note="t(describeMajority(list.subject))">
      <PrintButton :path="toSheetPath(path, 'notice')" :name="t(TEXTS.printResult)" :title="list.title" main />
    </VerdictLine>
    <p v-if="list.disclosure?.remarks.some(({ warns }) => warns)" class="panel warn">{{ t(PUBLIC.verdictDepends) }}</p>
    <p v-if="totals.verdict === 'carried' && list.subject === 'rebuilding'" class="panel warn">
      {{ t(TEXTS.noPermit) }}
    </p>
    <div v-else-if="totals.verdict !== 'carried' && mayAct" class="panel">
      <p>{{ t(TEXTS.afterFailure) }}</p>
      <button type="button" class="button" @click="copyToNewDraft">{{ t(TEXTS.voteAgain) }}</button>
    </div>
  </template>
  <VerdictCard
    v-else
    :icon="ClipboardCheck"
    :heading="t(TEXTS.answeredOf(totals.answered.people, totals.entitled.people))"
    :note="t(TEXTS.noDecision)"
  >
    <PrintButton :path="toSheetPath(path, 'notice')" :name="t(TEXTS.printResult)" :title="list.title" main />
  </VerdictCard>
  <section class="card">
    <h2>{{ t(TEXTS.totals) }}</h2>
    <TotalsTable :list="list" :totals="totals" />
    <div class="actions">
      <PrintButton
        :path="toSheetPath(path, 'table')"
        :name="t(TEXTS.printTable)"
        :title="`${list.title} ${t(TEXTS.table)}`"
      />
      <button type="button" class="button" :disabled="sending" @click="saveXlsx">{{ t(TEXTS.saveTable) }}</button>
      <small>{{ t(TEXTS.tableHint) }}</small>
    </div>
    <p v-if="problem" class="complaint" role="alert">✗ {{ problem.message }}</p>
    <p class="soft small list-digest">
      {{ t(TEXTS.digest) }}{{ t(COLON) }}<code>{{ list.digest?.slice(0, 32).replace(/.{8}(?!$)/g, '$& ') }}</code>
      {{ ' ' }}
      <button type="button" class="small-button" :disabled="sending" @click="saveCsv">{{ t(TEXTS.saveCsv) }}</button>
    </p>
  </section>
</template>
