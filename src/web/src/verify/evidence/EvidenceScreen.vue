<script setup lang="ts">
/**
 * Shows the verdict on an evidence file, the user's own response and the result. The content matches the printed
 * report.
 */
import { CircleHelp, Clock, FileText, Hash, ListChecks } from 'lucide';
import { computed } from 'vue';
import type { Evidence } from '../../audit/evidence/audit.ts';
import { formatFingerprint } from '../../audit/evidence/notes.ts';
import { toOpensslCommand } from '../../audit/stamp.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import { bilingual, langOf, t } from '../../i18n/index.ts';
import { area, people } from '../figures.ts';
import FilePick from '../parts/FilePick.vue';
import MajorityBars from '../parts/MajorityBars.vue';
import PasteForm from '../parts/PasteForm.vue';
import CodeList from '../sheet/CodeList.vue';
import ReportActions from '../parts/ReportActions.vue';
import RowList from '../sheet/RowList.vue';
import { SHEET_TEXTS, type Sheet } from '../sheet/sheet.ts';
import WarningList from '../sheet/WarningList.vue';
import FingerprintCard from './FingerprintCard.vue';
import VerdictBand from './VerdictBand.vue';
import { EVIDENCE_TEXTS, MORE_PROMPT, NOTICE_PROMPT, RECEIPT_PROMPT } from './words.ts';

/** `evidence` is undefined if a check failed. `fetched` is set if the page downloaded the file. */
const { sheet, evidence } = defineProps<{
  sheet: Sheet;
  evidence: Evidence | undefined;
  fetched: Blob | undefined;
  ownPage: string | undefined;
}>();
defineEmits<{ files: [files: File[]]; entered: [text: string] }>();

const TEXT = bilingual('签名的正文', 'The signed text');
const text = computed(() => evidence?.list?.wording?.text ?? evidence?.board?.entry?.text);
/**
 * The prompt for a saved receipt, or for a printed notice if the file covers a post. It changes once one has matched.
 */
const keep = computed(() => {
  const first = evidence?.list ? RECEIPT_PROMPT : NOTICE_PROMPT;
  return sheet.kept.some(({ tone }) => tone === 'passed') ? { ...first, ...MORE_PROMPT } : first;
});
const commands = computed(() => evidence?.stamps.map((stamp) => toOpensslCommand(stamp, stamp.file)).join('\n'));
</script>

<template>
  <div class="narrow">
    <VerdictBand :subject="sheet.subject" :tone="sheet.tone" :headline="sheet.headline">
      <p v-if="sheet.summary"><b>{{ t(sheet.summary) }}</b></p>
      <p v-for="(row, index) in sheet.kept" :key="index" class="own">
        <b class="label">{{ t(row.label) }}</b>{{ t(row.text) }}
      </p>
      <WarningList :warnings="sheet.warnings" />
      <p class="hint caveat">{{ t(sheet.caveat) }}</p>
    </VerdictBand>
    <ReportActions :sheet="sheet" :fetched="fetched" :file-name="sheet.file" :save-label="EVIDENCE_TEXTS.save" main />
    <template v-if="ownPage">
      <a class="button" :href="ownPage">{{ t(EVIDENCE_TEXTS.ownPage) }}</a>
      <p class="hint">{{ t(EVIDENCE_TEXTS.ownPageHint) }}</p>
    </template>
    <FingerprintCard v-if="evidence" :fingerprint="formatFingerprint(evidence.key)" />

    <section v-if="sheet.result || sheet.notes.length > 0" class="card figures">
      <template v-if="sheet.result">
        <h2>{{ t(sheet.result.title) }}</h2>
        <p class="hint" :lang="langOf(sheet.result.electorate)">{{ t(sheet.result.electorate) }}</p>
        <div
          v-for="({ name, part, whole, needed, verdict }, index) in sheet.result.figures"
          :key="index"
          class="matter"
        >
          <div class="row">
            <h3 class="grow" :lang="langOf(name)">{{ t(name).trim() }}</h3>
            <b v-if="verdict">{{ t(verdict) }}</b>
          </div>
          <MajorityBars v-if="whole" :part="part" :whole="whole" :needed="needed" />
          <p v-else>{{ t(people(part.people)) }} · {{ t(area(part.area)) }}</p>
        </div>
      </template>
      <p v-for="(note, index) in sheet.notes" :key="index" class="hint">{{ t(note) }}</p>
    </section>

    <section v-if="evidence" class="card kept">
      <h2>{{ t(keep.title) }}</h2>
      <p>{{ t(keep.hint) }}</p>
      <FilePick :label="keep.choose" @files="$emit('files', $event)" />
      <PasteForm :label="keep.paste" @entered="$emit('entered', $event)" />
    </section>
    <FoldPart v-if="text" :title="t(TEXT)" :icon="FileText">
      <p class="signed-text" lang="zh-CN">{{ text }}</p>
    </FoldPart>
    <FoldPart :title="t(SHEET_TEXTS.checked)" :icon="ListChecks"><RowList :rows="sheet.checked" /></FoldPart>
    <FoldPart :title="t(SHEET_TEXTS.limits)" :icon="CircleHelp"><RowList :rows="sheet.limits" /></FoldPart>
    <FoldPart :title="t(SHEET_TEXTS.codes)" :icon="Hash"><CodeList :codes="sheet.codes" /></FoldPart>
    <FoldPart v-if="commands" :title="t(EVIDENCE_TEXTS.stamps)" :icon="Clock">
      <p>{{ t(EVIDENCE_TEXTS.stampsHint) }}</p>
      <pre tabindex="0" role="group" :aria-label="t(EVIDENCE_TEXTS.stamps)"><code>{{ commands }}</code></pre>
    </FoldPart>
  </div>
</template>
