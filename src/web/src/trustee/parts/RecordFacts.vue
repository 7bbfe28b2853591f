<script setup lang="ts">
/** Summarises the record that the trustee is about to sign. */
import { ShieldCheck } from 'lucide';
import { computed } from 'vue';
import { NO_FACTS } from '../../audit/disclosure/facts.ts';
import { describeFacts } from '../../audit/disclosure/sentences.ts';
import { showLine } from '../../audit/record/warnings.ts';
import { shown } from '../../audit/said.ts';
import { area, people } from '../../base/figures.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import FilePick from '../../verify/parts/FilePick.vue';
import type { RecordView } from '../../verify/work/messages.ts';
import { takeFiles } from '../actions.ts';
import { board, link, record } from '../state.ts';
import { TEXTS } from '../words.ts';

const { report } = defineProps<{ report: RecordView }>();
const { held } = record;

const facts = computed((): Bilingual[] => {
  const { participation, log, voids, losses, lostVotes } = report;
  const [entitled, turnout] = [participation?.entitled, participation?.tookPart].map(
    (own) => own && `${t(people(Number(own.people)))} · ${t(area(Number(own.area)))}`,
  );
  return [
    bilingual(`有权表决：${entitled}`, `Eligible to vote: ${entitled}`),
    bilingual(`参加表决：${turnout}`, `Turnout: ${turnout}`),
    bilingual(
      `计入电子选票 ${log.counting} 张、纸质选票 ${log.papers} 张；作废的电子选票 ${voids.length} 张`,
      `Ballots that count: ${log.counting} electronic, ${log.papers} on paper. Voided electronic ballots: ${voids.length}`,
    ),
    ...(losses.length > 0 || lostVotes
      ? [
          bilingual(
            `服务器从备份恢复过，丢了记录。${TEXTS.lostEntries.zh}`,
            `The service was restored from a backup and lost entries. ${TEXTS.lostEntries.en}`,
          ),
        ]
      : []),
    ...describeFacts(report.statedFacts ?? NO_FACTS).map(showLine),
  ];
});
const CHECK_TURNOUT = bilingual(
  '参加的人数、面积和公开页对不上，就停下，问其他保管人或街道。',
  'If the turnout differs from the public page, stop and ask the other trustees or the subdistrict office.',
);
</script>

<template>
  <div class="panel good">
    <strong lang="zh-CN">✓ {{ shown(report.archives[0].election?.parameters.name ?? '') }}</strong>
    <div v-for="(fact, at) in facts" :key="at">{{ t(fact) }}</div>
    <div v-for="(own, at) in held" :key="at">{{ own.holds ? '✓' : '✗' }} {{ own.name }} {{ t(own.said) }}</div>
  </div>
  <p>
    {{ t(CHECK_TURNOUT) }}
    <a v-if="link" :href="`/p/${board?.poll}#/turnout`" target="_blank" rel="noopener">{{ t(TEXTS.publicPage) }}</a>
  </p>
  <FoldPart :title="t(TEXTS.kept)" :icon="ShieldCheck">
    <p v-if="held.length === 0">{{ t(TEXTS.noneKept) }}</p>
    <FilePick :label="TEXTS.takeKept" @files="takeFiles" />
  </FoldPart>
</template>
