<script setup lang="ts">
/**
 * Shows the verdict on an evidence file, the user's own response and the result. The content matches the printed
 * report.
 */
import { CircleHelp, Clock, FileText, Hash, ListChecks } from 'lucide';
import { computed } from 'vue';
import type { Evidence } from '../../audit/evidence/audit.ts';
import { formatFingerprint } from '../../audit/evidence/notes.ts';
import { said } from '../../audit/said.ts';
import { toOpensslCommand } from '../../audit/stamp.ts';
import { langOf, say } from '../../base/lang.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import { saveBytes } from '../../base/save.ts';
import { area, people } from '../figures.ts';
import FilePick from '../parts/FilePick.vue';
import MajorityBars from '../parts/MajorityBars.vue';
import PasteForm from '../parts/PasteForm.vue';
import CodeList from '../sheet/CodeList.vue';
import PrintButton from '../sheet/PrintButton.vue';
import RowList from '../sheet/RowList.vue';
import { S, type Sheet } from '../sheet/sheet.ts';
import WarningList from '../sheet/WarningList.vue';
import FingerprintCard from './FingerprintCard.vue';
import VerdictBand from './VerdictBand.vue';
import { E } from './words.ts';

/** `evidence` is undefined if a check failed. `fetched` is set if the page downloaded the file. */
const { sheet, evidence } = defineProps<{
  sheet: Sheet;
  evidence: Evidence | undefined;
  fetched: Blob | undefined;
  ownPage: string | undefined;
}>();
defineEmits<{ files: [files: File[]]; entered: [text: string] }>();

const TEXT = said('签名的正文', 'The signed text');
const text = computed(() => evidence?.list?.wording?.text ?? evidence?.board?.entry?.text);
/**
 * The prompt for a saved receipt, or for a printed notice if the file covers a post. It changes once one has matched.
 */
const keep = computed(() => {
  const first = evidence?.list
    ? { title: E.keep, hint: E.keepHint, choose: E.keepChoose, paste: E.paste }
    : { title: E.keepNotice, hint: E.keepNoticeHint, choose: E.noticeChoose, paste: E.noticePaste };
  return sheet.kept.some(({ tone }) => tone === 'passed')
    ? { ...first, title: E.keepMore, hint: E.keepMoreHint }
    : first;
});
const commands = computed(() => evidence?.stamps.map((stamp) => toOpensslCommand(stamp, stamp.file)).join('\n'));
</script>

<template>
  <div class="narrow">
    <VerdictBand :subject="sheet.subject" :tone="sheet.tone" :headline="sheet.headline">
      <p v-if="sheet.summary"><b>{{ say(sheet.summary) }}</b></p>
      <p v-for="(row, index) in sheet.kept" :key="index" class="own"
        ><b class="label">{{ say(row.label) }}</b>{{ say(row.text) }}</p
      >
      <WarningList :warnings="sheet.warnings" />
      <p class="hint caveat">{{ say(sheet.caveat) }}</p>
    </VerdictBand>
    <PrintButton :sheet="sheet" main />
    <template v-if="ownPage">
      <a class="button" :href="ownPage">{{ say(E.ownPage) }}</a>
      <p class="hint">{{ say(E.ownPageHint) }}</p>
    </template>
    <template v-if="fetched">
      <button type="button" class="button" @click="saveBytes(fetched, sheet.file)">{{ say(E.save) }}</button>
      <p class="hint">{{ say(E.saveHint) }}</p>
    </template>
    <FingerprintCard v-if="evidence" :fingerprint="formatFingerprint(evidence.key)" />

    <section v-if="sheet.result || sheet.notes.length > 0" class="card figures">
      <template v-if="sheet.result">
        <h2>{{ say(sheet.result.title) }}</h2>
        <p class="hint" :lang="langOf(sheet.result.electorate)">{{ say(sheet.result.electorate) }}</p>
        <div
          v-for="({ name, part, whole, needed, verdict }, index) in sheet.result.figures"
          :key="index"
          class="matter"
        >
          <div class="row">
            <h3 class="grow" :lang="langOf(name)">{{ say(name).trim() }}</h3>
            <b v-if="verdict">{{ say(verdict) }}</b>
          </div>
          <MajorityBars v-if="whole" :part="part" :whole="whole" :needed="needed" />
          <p v-else>{{ say(people(part.people)) }} · {{ say(area(part.area)) }}</p>
        </div>
      </template>
      <p v-for="(note, index) in sheet.notes" :key="index" class="hint">{{ say(note) }}</p>
    </section>

    <section v-if="evidence" class="card kept">
      <h2>{{ say(keep.title) }}</h2>
      <p>{{ say(keep.hint) }}</p>
      <FilePick :label="keep.choose" @files="$emit('files', $event)" />
      <PasteForm :label="keep.paste" @entered="$emit('entered', $event)" />
    </section>
    <FoldPart v-if="text" :title="say(TEXT)" :icon="FileText"
      ><p class="signed-text" lang="zh-CN">{{ text }}</p></FoldPart
    >
    <FoldPart :title="say(S.checked)" :icon="ListChecks"><RowList :rows="sheet.checked" /></FoldPart>
    <FoldPart :title="say(S.limits)" :icon="CircleHelp"><RowList :rows="sheet.limits" /></FoldPart>
    <FoldPart :title="say(S.codes)" :icon="Hash"><CodeList :codes="sheet.codes" /></FoldPart>
    <FoldPart v-if="commands" :title="say(E.stamps)" :icon="Clock">
      <p>{{ say(E.stampsHint) }}</p>
      <pre tabindex="0" role="group" :aria-label="say(E.stamps)"><code>{{ commands }}</code></pre>
    </FoldPart>
  </div>
</template>
