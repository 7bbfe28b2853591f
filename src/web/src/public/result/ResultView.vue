<script setup lang="ts">
/**
 * Shows a result in the staff console and on the public page: the verdict, charts, and collapsed sections for the legal
 * wording, full figures and checksums. It also verifies the figures against the signed certificate.
 */
import { Scale, ShieldCheck, Table2 } from 'lucide';
import { computed } from 'vue';
import { Refused } from '../../base/api.ts';
import { ask, type Schema } from '../../base/asked.ts';
import { area, people } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import ProblemNote from '../../base/parts/ProblemNote.vue';
import { certificateSays } from './certificate.ts';
import ChoiceResult from './ChoiceResult.vue';
import CommitteeResult from './CommitteeResult.vue';
import { summarizeResult, wasRecounted } from './current.ts';
import DisclosureNote from './DisclosureNote.vue';
import FiguresTable from './FiguresTable.vue';
import { lotHolds, tiedElection } from './lot.ts';
import MatterResult from './MatterResult.vue';
import OriginalResult from './OriginalResult.vue';
import OutcomeTag from './OutcomeTag.vue';
import './result.css';
import { T } from './ruling-words.ts';
import RulingDetails from './RulingDetails.vue';
import SentenceList from './SentenceList.vue';
import type { Result, ResultPoll } from './shape.ts';
import VerdictCard from './VerdictCard.vue';
import { W } from './words.ts';

const { result, poll, lot } = defineProps<{ result: Result; poll: ResultPoll; lot: Schema<'TieLot'> | null }>();
defineSlots<{
  /** Shown below the verdict. */
  urgent?(): unknown;
  /** Shown below the items. */
  default?(): unknown;
}>();

const agenda = computed(() => result.certified.items.map((item, index) => ({ item, number: index + 1 })));
const items = computed(() => agenda.value.filter((_, index) => !result.annulled.includes(index)));
const annulled = computed(() => agenda.value.filter((_, index) => result.annulled.includes(index)));
const elections = computed(() =>
  items.value.flatMap(({ item, number }) => (item.type === 'committee' ? [{ item, number }] : [])),
);
const choices = computed(() =>
  items.value.flatMap(({ item, number }) => (item.type === 'choice' ? [{ item, number }] : [])),
);
const matters = computed(() =>
  items.value.flatMap(({ item, number }) => (item.type === 'matter' ? [{ item, number }] : [])),
);

/** The tie-breaking draw, provided that repeating it on this device gives the same result. */
const checkedLot = computed(() => {
  const election = tiedElection(result);
  return lot && election && lotHolds(lot, election) ? lot : null;
});
const verdict = computed(() => summarizeResult(result, checkedLot.value));

const signed = ask(() =>
  certificateSays(poll.id, result).catch((reason: unknown) => {
    if (reason instanceof Refused) throw reason;
    return false;
  }),
);
const CHANNELS = ['electronic', 'paper', 'assisted'] as const;
// Certified votes are always shown, even if the poll should not have accepted their method.
const channels = computed(() =>
  CHANNELS.filter((way) => !poll.paper_only || way === 'paper' || result.certified.participation[way].people > 0),
);
</script>

<template>
  <div class="result">
    <p v-if="signed.value === false" class="panel bad" role="alert"><b>✗ {{ say(W.unsigned) }}</b></p>
    <VerdictCard :verdict="verdict" :participation="result.certified.participation" />
    <p v-if="result.place_warning" class="panel warn">{{ say(result.place_warning) }}</p>
    <p v-if="wasRecounted(result)" class="card"><b>{{ say(T.corrected) }}</b></p>
    <p v-if="result.rulings.some(({ state }) => state === 'proposed')" class="panel warn">{{ say(T.orderPending) }}</p>
    <DisclosureNote v-if="result.disclosure.could_change" :disclosure="result.disclosure" />
    <slot name="urgent" />
    <section v-for="{ item, number } in annulled" :key="number" class="card">
      <header>
        <h2>{{ number }}. <span lang="zh-CN">{{ item.title }}</span></h2>
        <OutcomeTag :outcome="{ type: 'matter', verdict: 'annulled' }" />
      </header>
    </section>
    <div class="side-by-side">
      <CommitteeResult
        v-for="{ item, number } in elections"
        :key="number"
        :item="item"
        :number="number"
        :poll="poll"
        :lot="checkedLot"
        :is-on-hold="result.awaiting !== undefined"
      />
      <ChoiceResult v-for="{ item, number } in choices" :key="number" :item="item" :number="number" />
      <section v-if="matters.length > 0" class="card matters">
        <header>
          <h2>{{ say(matters.length < items.length ? W.otherMatters : W.matters) }}</h2>
          <p>{{ say(W.markMeans) }}</p>
        </header>
        <MatterResult v-for="{ item, number } in matters" :key="number" :item="item" :number="number" />
      </section>
    </div>
    <DisclosureNote v-if="!result.disclosure.could_change" :disclosure="result.disclosure" />
    <section v-if="result.rulings.length > 0" class="card rulings">
      <h2>{{ say(T.rulings) }}</h2>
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
      <!-- The signed wording calls the poll valid, which would mislead while the result is on hold. -->
      <FoldPart v-if="items.length > 0 && !result.awaiting" :icon="Scale" :title="say(W.law)" :hint="say(W.article)">
        <template v-for="{ item, number } in items" :key="number">
          <h3>{{ number }}. <span lang="zh-CN">{{ item.title }}</span></h3>
          <SentenceList :item="item" :has-extent="result.certified.extent !== undefined" />
        </template>
      </FoldPart>
      <FoldPart :icon="Table2" :title="say(W.figures)" :hint="say(W.figuresHint)">
        <template v-for="{ item, number } in agenda" :key="number">
          <h3>{{ number }}. <span lang="zh-CN">{{ item.title }}</span></h3>
          <FiguresTable :item="item" />
        </template>
        <p class="soft small">{{ say(W.shares) }}</p>
        <h3>{{ say(W.channels) }}</h3>
        <p v-for="way in channels" :key="way">
          {{ say(W[way]) }} {{ say(people(result.certified.participation[way].people)) }} ·
          {{ say(area(result.certified.participation[way].area)) }}
        </p>
      </FoldPart>
      <FoldPart :icon="ShieldCheck" :title="say(W.codes)" :hint="signed.value ? say(W.signedShort) : undefined">
        <p v-if="signed.value"><b>✓ {{ say(W.signed) }}</b></p>
        <p>{{ say(W.digest) }}<br /><code>{{ result.certificate_digest.replace(/.{8}/g, '$& ') }}</code></p>
        <a class="button" :href="`/api/v1/public/polls/${poll.id}/certificate.jws`" download="certificate.jws">{{
          say(W.certificate)
        }}</a>
      </FoldPart>
      <OriginalResult v-if="result.supersedes" :poll="poll.id" />
    </div>
  </div>
</template>
