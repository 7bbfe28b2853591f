<script setup lang="ts">
/**
 * Shows a result in the staff console and on the public page: the verdict, charts, and collapsed sections for the legal
 * wording, full figures and checksums. It also verifies the figures against the signed certificate.
 */
import { FileText, Scale, ShieldCheck, Table2 } from 'lucide';
import { computed } from 'vue';
import { Refused } from '../../base/api.ts';
import { area, people } from '../../base/figures.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import ProblemNote from '../../base/parts/ProblemNote.vue';
import { useQuery, type Schema } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { certificateSays } from './certificate.ts';
import ChoiceResult from './ChoiceResult.vue';
import CommitteeResult from './CommitteeResult.vue';
import { isProvisional, summarizeResult } from './current.ts';
import DisclosureNote from './DisclosureNote.vue';
import FiguresTable from './FiguresTable.vue';
import { describeOnlineBallots } from './id-methods.ts';
import { lotHolds, tiedElection } from './lot.ts';
import MatterResult from './MatterResult.vue';
import OriginalResult from './OriginalResult.vue';
import OutcomeTag from './OutcomeTag.vue';
import RangeLegend from './RangeLegend.vue';
import { sortRemarks } from './remarks.ts';
import './result.css';
import { TEXTS } from './ruling-words.ts';
import RulingDetails from './RulingDetails.vue';
import SentenceList from './SentenceList.vue';
import type { Decided, Result, ResultPoll } from './shape.ts';
import VerdictCard from './VerdictCard.vue';
import { explainHiddenAreas, W as RESULT_TEXTS } from './words.ts';

const { result, poll, lot, exactCertificate } = defineProps<{
  result: Result;
  poll: ResultPoll;
  lot: Schema<'TieLot'> | null;
  /** The certificate behind `result`, if that has exact figures which the public does not get. */
  exactCertificate?: Uint8Array | undefined;
}>();
defineSlots<{
  /** Shown below the verdict. */
  urgent?(): unknown;
  /** Shown after the counts of ID methods. */
  registrations?(): unknown;
  /** Shown below the items. */
  default?(): unknown;
}>();

const agenda = computed(() => result.certified.items.map((item, index) => ({ item, number: index + 1 })));
const items = computed(() => agenda.value.filter((_, index) => !result.annulled.includes(index)));
const annulled = computed(() => agenda.value.filter((_, index) => result.annulled.includes(index)));
const listItems = <Type extends Decided['type']>(type: Type) =>
  items.value.filter(
    (entry): entry is { item: Extract<Decided, { type: Type }>; number: number } => entry.item.type === type,
  );
const matters = computed(() => listItems('matter'));

/** The tie-breaking draw, provided that repeating it on this device gives the same result. */
const checkedLot = computed(() => {
  const election = tiedElection(result);
  return lot && election && lotHolds(lot, election) ? lot : null;
});
const verdict = computed(() => summarizeResult(result, checkedLot.value));
const isPartial = computed(() => result.partial === true);
const isPublic = computed(() => result.edition === 'public');
const remarks = computed(() => sortRemarks(result));

const signed = useQuery(() =>
  certificateSays(poll.id, result, exactCertificate).catch((reason: unknown) => {
    if (reason instanceof Refused) throw reason;
    return false;
  }),
);
const SECOND_TALLY = bilingual('另行统计（不是表决结果）', 'Second tally, not the result');
const CHANNELS = ['electronic', 'paper', 'assisted'] as const;
// Certified votes are always shown, even if the poll should not have accepted their method.
const channels = computed(() => {
  const takesPhoneVotes = !poll.paper_only && !result.partial;
  const all = CHANNELS.map((way) => ({ way, votes: result.certified.participation[way] }));
  return all.filter(({ way, votes }) => takesPhoneVotes || way === 'paper' || votes.people > 0);
});
</script>

<template>
  <div class="result" :class="{ 'in-ranges': isPublic }">
    <p v-if="signed.value === false" class="panel bad" role="alert"><b>✗ {{ t(RESULT_TEXTS.unsigned) }}</b></p>
    <VerdictCard :verdict="verdict" :participation="result.certified.participation" />
    <slot name="urgent" />
    <section v-for="{ item, number } in annulled" :key="number" class="card">
      <header>
        <h2>{{ number }}. <span lang="zh-CN">{{ item.title }}</span></h2>
        <OutcomeTag :outcome="{ type: 'matter', verdict: 'annulled' }" />
      </header>
    </section>
    <div class="side-by-side">
      <CommitteeResult
        v-for="{ item, number } in listItems('committee')"
        :key="number"
        :item="item"
        :number="number"
        :poll="poll"
        :lot="checkedLot"
        :is-on-hold="isProvisional(result)"
        :is-partial="isPartial"
        :is-public="isPublic"
      />
      <ChoiceResult
        v-for="{ item, number } in listItems('choice')"
        :key="number"
        :item="item"
        :number="number"
        :is-partial="isPartial"
        :is-public="isPublic"
      />
      <section v-if="matters.length > 0" class="card matters">
        <header>
          <h2>{{ t(matters.length < items.length ? RESULT_TEXTS.otherMatters : RESULT_TEXTS.matters) }}</h2>
          <p>{{ t(RESULT_TEXTS.markMeans) }}</p>
        </header>
        <MatterResult
          v-for="{ item, number } in matters"
          :key="number"
          :item="item"
          :number="number"
          :is-partial="isPartial"
        />
        <RangeLegend v-if="isPublic" />
      </section>
    </div>
    <p v-if="isPublic" class="hidden-areas soft small">{{ t(explainHiddenAreas(poll.paper_only === true)) }}</p>
    <DisclosureNote :remarks="remarks" />
    <p v-if="result.id_methods?.length" class="soft small">{{ t(describeOnlineBallots(result.id_methods)) }}</p>
    <slot name="registrations" />
    <!-- The tally that adds silent owners to the majority has no tags or bars, as it decides nothing. -->
    <section v-if="result.second_tally" class="card">
      <h2>{{ t(SECOND_TALLY) }}</h2>
      <p>{{ t(result.second_tally.explanation) }}</p>
      <ul v-if="result.second_tally.lines.length > 0" class="sentences">
        <li v-for="(line, index) in result.second_tally.lines" :key="index">{{ t(line) }}</li>
      </ul>
    </section>
    <section v-if="result.rulings.length > 0" class="card rulings">
      <h2>{{ t(TEXTS.rulings) }}</h2>
      <RulingDetails
        v-for="ruling in result.rulings"
        :key="ruling.number"
        :ruling="ruling"
        :agenda="result.certified.items"
      />
    </section>
    <slot />
    <ProblemNote v-if="signed.problem" :problem="signed.problem" @again="signed.again()" />
    <div class="side-by-side">
      <!-- The signed wording calls the poll valid, which would mislead while the result is on hold or partial. -->
      <FoldPart
        v-if="items.length > 0 && !isProvisional(result)"
        :icon="Scale"
        :title="t(RESULT_TEXTS.law)"
        :hint="t(RESULT_TEXTS.article)"
      >
        <template v-for="{ item, number } in items" :key="number">
          <h3>{{ number }}. <span lang="zh-CN">{{ item.title }}</span></h3>
          <SentenceList :item="item" :has-extent="result.certified.extent !== undefined" />
        </template>
      </FoldPart>
      <FoldPart :icon="Table2" :title="t(RESULT_TEXTS.figures)" :hint="t(RESULT_TEXTS.figuresHint)">
        <template v-for="{ item, number } in agenda" :key="number">
          <h3>{{ number }}. <span lang="zh-CN">{{ item.title }}</span></h3>
          <FiguresTable :item="item" :struck="poll.struck" />
        </template>
        <p class="soft small">{{ t(RESULT_TEXTS.shares) }}</p>
        <p v-if="isPublic" class="soft small">{{ t(RESULT_TEXTS.ranges) }}</p>
        <h3>{{ t(RESULT_TEXTS.channels) }}</h3>
        <p v-for="{ way, votes } in channels" :key="way">
          {{ t(RESULT_TEXTS[way]) }}
          {{ t(people(votes.people)) }}
          <template v-if="votes.area !== undefined">· {{ t(area(votes.area)) }}</template>
        </p>
      </FoldPart>
      <FoldPart v-if="remarks.details.length > 0" :icon="FileText" :title="t(TEXTS.fullReport)">
        <p v-for="(line, index) in remarks.details" :key="index">{{ t(line) }}</p>
      </FoldPart>
      <FoldPart
        :icon="ShieldCheck"
        :title="t(RESULT_TEXTS.codes)"
        :hint="signed.value ? t(RESULT_TEXTS.signedShort) : undefined"
      >
        <p v-if="signed.value"><b>✓ {{ t(RESULT_TEXTS.signed) }}</b></p>
        <p>
          {{ t(RESULT_TEXTS.digest) }}<br />
          <code>{{ result.certificate_digest.replace(/.{8}/g, '$& ') }}</code>
        </p>
        <a class="button" :href="`/api/v1/public/polls/${poll.id}/certificate.jws`" download="certificate.jws">
          {{ t(RESULT_TEXTS.certificate) }}
        </a>
      </FoldPart>
      <OriginalResult v-if="result.supersedes" :poll="poll.id" :struck="poll.struck" />
    </div>
  </div>
</template>
