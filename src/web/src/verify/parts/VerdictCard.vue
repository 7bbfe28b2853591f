<script setup lang="ts">
/** Shows the outcome and turnout for a valid file, or the failed checks for an invalid one. */
import { computed } from 'vue';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { describeEdition } from '../edition.ts';
import VerdictBand from '../evidence/VerdictBand.vue';
import { summarize } from '../outcome.ts';
import { isPaperOnly } from '../paper-only.ts';
import { W as VERIFY_TEXTS } from '../words.ts';
import type { Audited } from '../work/messages.ts';
import { isSingleFile } from '../work/start.ts';
import MajorityBars from './MajorityBars.vue';

const { opened } = defineProps<{
  opened: Audited;
  holds: boolean;
  isUndecided?: boolean;
  verdict: Bilingual;
  failing: readonly Bilingual[];
}>();

const poll = computed(
  () => (opened.kind === 'record' ? opened.report.archives[0] : opened.report).election?.parameters,
);
const caveat = computed(() =>
  opened.kind === 'record' && opened.report.madeBy === 'service' && !isPaperOnly(opened.report)
    ? VERIFY_TEXTS.couldVote
    : VERIFY_TEXTS.notWhoVoted,
);
const summary = computed(() => summarize(opened));
const turnout = computed(() => (opened.kind === 'record' ? opened.report.participation : undefined));
const scope = computed(() => (opened.kind === 'record' ? opened.report.extent : ''));

const describeScope = (label: string): Bilingual =>
  bilingual(`表决范围：${label}，只算这里的业主。`, `Only the owners of ${label} decide.`);
const COMMA = bilingual('、', ', ');
</script>

<template>
  <VerdictBand
    :subject="poll?.name"
    :tone="isUndecided ? 'open' : holds ? 'passed' : 'failed'"
    :headline="verdict"
    has-turnout
  >
    <template v-if="holds">
      <p><b>{{ t(summary[0]) }}</b></p>
      <p v-if="scope">{{ t(describeScope(scope)) }}</p>
      <p v-if="summary[1]" class="hint">{{ t(summary[1]) }}</p>
      <MajorityBars
        v-if="turnout"
        :label="VERIFY_TEXTS.tookPart"
        :part="turnout.tookPart"
        :whole="turnout.entitled"
        :needed="2 / 3"
      />
      <p class="hint caveat">
        <template v-if="opened.kind === 'record'">
          {{ t(describeEdition(opened.report)) }}<br />
        </template>
        {{ t(caveat) }}
        <a
          v-if="poll && opened.kind === 'record' && !isSingleFile"
          :href="`/p/${encodeURIComponent(poll.uuid)}#/participants`"
        >
          {{ t(VERIFY_TEXTS.toParticipants) }}
        </a>
      </p>
    </template>
    <template v-else>
      <p v-if="failing.length > 0">
        {{ t(VERIFY_TEXTS.notPassed) }}{{ failing.map(t).join(t(COMMA)) }}
      </p>
      <p><a href="#conclusion">{{ t(VERIFY_TEXTS.toConclusion) }}</a></p>
    </template>
  </VerdictBand>
</template>
