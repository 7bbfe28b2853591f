<script setup lang="ts">
/** An evidence file that was checked: the verdict with the reader's own line, then the result. It says what the printed report says. */
import { CircleHelp, Clock, FileText, Hash, ListChecks } from 'lucide';
import { computed } from 'vue';
import type { Evidence } from '../../audit/evidence/audit.ts';
import { formatFingerprint } from '../../audit/evidence/notes.ts';
import { said } from '../../audit/said.ts';
import { toOpensslCommand } from '../../audit/stamp.ts';
import { langOf, say } from '../../base/lang.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import FilePick from '../parts/FilePick.vue';
import MajorityBars from '../parts/MajorityBars.vue';
import PasteForm from '../parts/PasteForm.vue';
import CodeList from '../sheet/CodeList.vue';
import PrintButton from '../sheet/PrintButton.vue';
import RowList from '../sheet/RowList.vue';
import { S, type Sheet } from '../sheet/sheet.ts';
import { summarizeEvidence } from './describe.ts';
import FingerprintCard from './FingerprintCard.vue';
import VerdictBand from './VerdictBand.vue';
import { E } from './words.ts';

/** `evidence` is missing if a check failed. */
const { evidence } = defineProps<{ sheet: Sheet; evidence: Evidence | undefined }>();
defineEmits<{ files: [files: File[]]; entered: [text: string] }>();

const TEXT = said('签名的正文', 'The signed text');
const text = computed(() => evidence?.list?.wording?.text ?? evidence?.board?.entry?.text);
const commands = computed(() => evidence?.stamps.map((stamp) => toOpensslCommand(stamp, stamp.file)).join('\n'));
</script>

<template>
  <div class="narrow">
    <VerdictBand :subject="sheet.subject" :tone="sheet.tone" :headline="sheet.headline">
      <p v-if="evidence && sheet.tone === 'passed'"><b>{{ say(summarizeEvidence(evidence)) }}</b></p>
      <p v-for="(row, index) in sheet.kept" :key="index" class="own"><b class="label">{{ say(row.label) }}</b>{{ say(row.text) }}</p>
      <p class="hint caveat">{{ say(sheet.caveat) }}</p>
    </VerdictBand>
    <PrintButton :sheet="sheet" main />
    <FingerprintCard v-if="evidence" :fingerprint="formatFingerprint(evidence.key)" />

    <section v-if="sheet.result || sheet.notes.length > 0" class="card figures">
      <template v-if="sheet.result">
        <h2>{{ say(sheet.result.title) }}</h2>
        <div v-for="({ name, part, whole, needed, verdict }, index) in sheet.result.figures" :key="index" class="matter">
          <div class="row">
            <h3 class="grow" :lang="langOf(name)">{{ say(name).trim() }}</h3>
            <b v-if="verdict">{{ say(verdict) }}</b>
          </div>
          <MajorityBars :part="part" :whole="whole" :needed="needed" />
        </div>
      </template>
      <p v-for="(note, index) in sheet.notes" :key="index" class="hint">{{ say(note) }}</p>
    </section>

    <section v-if="evidence" class="card kept">
      <h2>{{ say(E.keep) }}</h2>
      <p>{{ say(E.keepHint) }}</p>
      <FilePick :label="E.keepChoose" @files="$emit('files', $event)" />
      <PasteForm :label="E.paste" @entered="$emit('entered', $event)" />
    </section>
    <FoldPart v-if="text" :title="say(TEXT)" :icon="FileText"><p class="signed-text" lang="zh-CN">{{ text }}</p></FoldPart>
    <FoldPart :title="say(S.checked)" :icon="ListChecks"><RowList :rows="sheet.checked" /></FoldPart>
    <FoldPart :title="say(S.limits)" :icon="CircleHelp"><RowList :rows="sheet.limits" /></FoldPart>
    <FoldPart :title="say(S.codes)" :icon="Hash"><CodeList :codes="sheet.codes" /></FoldPart>
    <FoldPart v-if="commands" :title="say(E.stamps)" :icon="Clock">
      <p>{{ say(E.stampsHint) }}</p>
      <pre tabindex="0" role="group" :aria-label="say(E.stamps)"><code>{{ commands }}</code></pre>
    </FoldPart>
  </div>
</template>
