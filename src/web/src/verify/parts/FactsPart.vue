<script setup lang="ts">
/** Shows the details that identify the file's poll. */
import { FileText } from 'lucide';
import { computed } from 'vue';
import { shown } from '../../audit/said.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import { bilingual, langOf, t, type Bilingual } from '../../i18n/index.ts';
import { EDITION_NAMES } from '../edition.ts';
import { stageOf } from '../outcome.ts';
import { groupDigits } from '../sheet/sheet.ts';
import { W as VERIFY_TEXTS } from '../words.ts';
import type { Audited } from '../work/messages.ts';

const { opened, file } = defineProps<{ opened: Audited; file: string }>();

/** Formats the number of trustees, followed by any names they provided. */
function formatTrusteeNames(names: readonly (string | undefined)[]): string {
  const all = t(bilingual(`${names.length} 位`, String(names.length)));
  if (names.every((name) => name === undefined)) return all;
  return `${all}：${names.map((name) => name ?? t(VERIFY_TEXTS.unnamed)).join(t(bilingual('、', ', ')))}`;
}

const facts = computed(() => {
  const { election, trustees } = opened.kind === 'record' ? opened.report.archives[0] : opened.report;
  const rules = opened.kind === 'record' ? opened.report.remarks.rules : undefined;
  const resultCode = opened.kind === 'record' ? opened.digests.result : undefined;
  const all: [Bilingual, string | undefined][] = [
    [VERIFY_TEXTS.file, file],
    [bilingual('档案种类', 'Edition'), opened.kind === 'record' ? t(EDITION_NAMES[opened.report.edition]) : undefined],
    [VERIFY_TEXTS.election, election?.parameters.name],
    [VERIFY_TEXTS.resultCode, resultCode && groupDigits(resultCode)],
    [VERIFY_TEXTS.id, election?.parameters.uuid],
    [bilingual('第一轮的编号', 'First round'), opened.kind === 'record' ? opened.report.follows : undefined],
    [VERIFY_TEXTS.fingerprint, election?.phi],
    [
      VERIFY_TEXTS.rules,
      rules && t(bilingual(`${shown(rules.name)}（${rules.id}）`, `${shown(rules.name)} (${rules.id})`)),
    ],
    [VERIFY_TEXTS.trustees, trustees.length > 0 ? formatTrusteeNames(trustees) : undefined],
    [VERIFY_TEXTS.stage, t(stageOf(opened))],
  ];
  return all.flatMap(([label, fact]) => (fact === undefined ? [] : [{ label, fact }]));
});
</script>

<template>
  <FoldPart :title="t(VERIFY_TEXTS.facts)" :icon="FileText">
    <dl class="facts">
      <template v-for="({ label, fact }, index) in facts" :key="index">
        <dt>{{ t(label) }}</dt>
        <dd :lang="langOf({ zh: fact, en: fact })">{{ fact }}</dd>
      </template>
    </dl>
  </FoldPart>
</template>
