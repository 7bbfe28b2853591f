<script setup lang="ts">
/** Shows a closed consultation's totals, its outcome if it was a vote, and the summary table for the authorities. */
import { ClipboardCheck } from 'lucide';
import { useRouter } from 'vue-router';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import { describeMajority, T as PUBLIC } from '../../estate/lists/words.ts';
import { download } from '../client.ts';
import { saveDraft } from '../draft.ts';
import { saveBytes, saveSheet } from '../file.ts';
import { linkTo } from '../link.ts';
import VerdictCard from '../term/VerdictCard.vue';
import { COLON } from '../words.ts';
import { draftKey, toListFields } from './form.ts';
import { listFileUrl, type ListPath, type NamedList, type Totals } from './list.ts';
import PrintButton from './PrintButton.vue';
import TotalsTable from './TotalsTable.vue';
import VerdictLine from './VerdictLine.vue';
import { T } from './words.ts';

const { path, list } = defineProps<{ path: ListPath; list: NamedList; totals: Totals; mayAct: boolean }>();
const router = useRouter();
const { sending, problem, send } = useForm();
const saveXlsx = (): Promise<void> =>
  send(() => saveSheet(listFileUrl(path, 'table.xlsx'), `${list.title} ${say(T.table)}`));
const saveCsv = (): Promise<void> =>
  send(async () => saveBytes(await download(listFileUrl(path, 'table.csv')), `${list.title}.csv`));

function copyToNewDraft(): void {
  saveDraft(draftKey(path.community), toListFields(list));
  void router.push(linkTo('lists/new', path.community));
}
</script>

<template>
  <template v-if="totals.verdict && list.subject">
    <VerdictLine :path="path" :verdict="totals.verdict" :note="say(describeMajority(list.subject))">
      <PrintButton :path="path" sheet="notice" :label="say(T.printResult)" :title="list.title" main />
    </VerdictLine>
    <p v-if="list.disclosure?.remarks.some(({ warns }) => warns)" class="panel warn">{{
      say(PUBLIC.verdictDepends)
    }}</p>
    <p v-if="totals.verdict === 'carried' && list.subject === 'rebuilding'" class="panel warn">{{ say(T.noPermit) }}</p>
    <div v-else-if="totals.verdict !== 'carried' && mayAct" class="panel">
      <p>{{ say(T.afterFailure) }}</p>
      <button type="button" class="button" @click="copyToNewDraft">{{ say(T.voteAgain) }}</button>
    </div>
  </template>
  <VerdictCard
    v-else
    :icon="ClipboardCheck"
    :heading="say(T.answeredOf(totals.answered.people, totals.entitled.people))"
    :note="say(T.noDecision)"
  >
    <PrintButton :path="path" sheet="notice" :label="say(T.printResult)" :title="list.title" main />
  </VerdictCard>
  <section class="card">
    <h2>{{ say(T.totals) }}</h2>
    <TotalsTable :list="list" :totals="totals" />
    <div class="actions">
      <PrintButton :path="path" sheet="table" :label="say(T.printTable)" :title="`${list.title} ${say(T.table)}`" />
      <button type="button" class="button" :disabled="sending" @click="saveXlsx">{{ say(T.saveTable) }}</button>
      <small>{{ say(T.tableHint) }}</small>
    </div>
    <p v-if="problem" class="complaint" role="alert">✗ {{ problem.message }}</p>
    <p class="soft small list-digest"
      >{{ say(T.digest) }}{{ say(COLON) }}<code>{{ list.digest?.slice(0, 32).replace(/.{8}(?!$)/g, '$& ') }}</code>{{
        ' '
      }}<button type="button" class="small-button" :disabled="sending" @click="saveCsv">{{ say(T.saveCsv) }}</button></p
    >
  </section>
</template>
