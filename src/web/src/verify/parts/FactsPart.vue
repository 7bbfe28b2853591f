<script setup lang="ts">
/** Shows the details that identify the file's poll. */
import { FileText } from 'lucide';
import { computed } from 'vue';
import { said, shown, type Said } from '../../audit/said.ts';
import { langOf, say } from '../../base/lang.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import { stageOf } from '../outcome.ts';
import { W } from '../words.ts';
import type { Audited } from '../work/messages.ts';

const { opened, file } = defineProps<{ opened: Audited; file: string }>();

/** Formats the number of trustees, followed by any names they provided. */
function formatTrusteeNames(names: readonly (string | undefined)[]): string {
  const all = say(said(`${names.length} 位`, String(names.length)));
  if (names.every((name) => name === undefined)) return all;
  return `${all}：${names.map((name) => name ?? say(W.unnamed)).join(say(said('、', ', ')))}`;
}

const facts = computed(() => {
  const { election, trustees } = opened.kind === 'record' ? opened.report.archives[0] : opened.report;
  const rules = opened.kind === 'record' ? opened.report.remarks.rules : undefined;
  const all: [Said, string | undefined][] = [
    [W.file, file],
    [W.election, election?.parameters.name],
    [W.id, election?.parameters.uuid],
    [said('第一轮的编号', 'First round'), opened.kind === 'record' ? opened.report.follows : undefined],
    [W.fingerprint, election?.phi],
    [W.rules, rules && say(said(`${shown(rules.name)}（${rules.id}）`, `${shown(rules.name)} (${rules.id})`))],
    [W.trustees, trustees.length > 0 ? formatTrusteeNames(trustees) : undefined],
    [W.stage, say(stageOf(opened))],
  ];
  return all.flatMap(([label, fact]) => (fact === undefined ? [] : [{ label, fact }]));
});
</script>

<template>
  <FoldPart :title="say(W.facts)" :icon="FileText">
    <dl class="facts">
      <template v-for="({ label, fact }, index) in facts" :key="index">
        <dt>{{ say(label) }}</dt>
        <dd :lang="langOf({ zh: fact, en: fact })">{{ fact }}</dd>
      </template>
    </dl>
  </FoldPart>
</template>
