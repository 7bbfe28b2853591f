<script setup lang="ts">
/** The paper count. Two tellers count independently and are told only which totals differ. */
import { computed, onBeforeUnmount, watch } from 'vue';
import { ask } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import { api, read } from '../client.ts';
import { linkTo } from '../link.ts';
import { useRepeat } from '../repeat.ts';
import { readRulings } from '../rulings/rulings.ts';
import { loadWork } from '../work.ts';
import BalancePart from './BalancePart.vue';
import BoxesPart from './BoxesPart.vue';
import { useCountDraft } from './count-draft.ts';
import CountProgress from './CountProgress.vue';
import { usePapers } from './papers.ts';
import SealPart from './SealPart.vue';
import TallyForm from './TallyForm.vue';
import { T } from './words.ts';

const { community, poll } = defineProps<{ community: string; poll: string }>();
const { params, asked, isTeller } = usePapers(community, poll);
const boxes = ask(() => read(api.GET('/api/v1/communities/{community}/polls/{poll}/papers/boxes', { params })));
const ENDED_STATES = ['closed', 'counted', 'published', 'final', 'filed'];

// A recount needs someone who did not count before, so the service also admits staff who are not tellers.
const isRecount = computed(() => asked.value?.papers.recount === true && !asked.value.papers.sealed_at);
const rulings = ask(async () => (isRecount.value ? readRulings(community, poll) : undefined));
// Who may count second depends on who counted first.
watch(
  () => asked.value,
  () => rulings.again(),
);
const canCount = computed(() => (isRecount.value ? rulings.value?.can_count === true : isTeller.value));

const draft = useCountDraft(poll);
// A ballot's area can identify the voter, so erase the entered ballots as soon as the counts agree.
watch(
  () => asked.value?.papers.agreed,
  (agreed) => agreed && draft.clear(),
);

function askBeforeLeaving(event: Event): void {
  if (draft.fields.papers.length > 0) event.preventDefault();
}
window.addEventListener('beforeunload', askBeforeLeaving);
onBeforeUnmount(() => window.removeEventListener('beforeunload', askBeforeLeaving));

// Refresh automatically for staff who are watching the tellers' progress.
useRepeat(
  () => !isTeller.value && asked.value?.details.state === 'closed',
  () => Promise.all([asked.again(), boxes.again()]),
);

async function refresh(): Promise<void> {
  await Promise.all([asked.again(), boxes.again(), loadWork()]);
  window.scrollTo(0, 0);
}
</script>

<template>
  <h1 class="unseen">{{ say(T.count) }}</h1>
  <AskedPart v-slot="{ value: { details, papers } }" :asked="asked">
    <p v-if="isRecount" class="panel warn">{{ say(T.recountHow) }}</p>
    <FormProblem :problem="rulings.problem" />
    <p v-if="papers.set_aside && !papers.agreed" class="panel warn"
      >{{ say(T.setAside) }}<b>{{ papers.set_aside.join('、') }}</b></p
    >
    <CountProgress
      v-if="!isTeller && details.state === 'closed' && papers.balance.returned > 0 && !papers.sealed_at"
      :community="community"
      :poll="poll"
      :is-opened="Boolean(boxes.value?.openings.length)"
      :is-agreed="Boolean(papers.agreed)"
      @refresh="refresh"
    />
    <SealPart
      v-if="papers.agreed"
      :community="community"
      :poll="poll"
      :papers="papers"
      :is-teller="canCount"
      :needs-photos="!isRecount && boxes.value?.photos === 0"
      @done="refresh"
    />
    <AskedPart v-if="!isRecount && ENDED_STATES.includes(details.state)" v-slot="{ value }" :asked="boxes">
      <BoxesPart
        v-if="papers.balance.issued > 0 || value.takes_entries"
        :poll="details"
        :boxes="value"
        :returned="papers.balance.returned"
        :is-teller="isTeller"
        @done="refresh"
        @uploaded="boxes.again()"
      />
    </AskedPart>
    <p v-if="!ENDED_STATES.includes(details.state)" class="empty">{{ say(T.countWhen) }}</p>
    <template v-else-if="papers.balance.returned === 0 && !papers.agreed">
      <p v-if="boxes.value?.takes_entries === false" class="panel"
        >{{ say(T.noPapers) }}
        <RouterLink :to="linkTo('result', community, poll)">{{ say(T.toTrustees) }}</RouterLink></p
      >
    </template>
    <template v-else-if="!papers.agreed">
      <p v-if="papers.entered[0]" class="panel" role="status">
        {{ say(T.waitsForSecond) }}<span lang="zh-CN">{{ papers.entered[0].name }}</span>
        <button type="button" class="small-button apart" @click="refresh">{{ say(T.look) }}</button>
      </p>
      <p v-if="rulings.value?.can_count === false" class="card">{{ say(T.cannotRecount) }}</p>
      <TallyForm
        v-if="canCount && (isRecount || boxes.value?.openings.length) && draft.fields.round !== papers.round"
        :community="community"
        :poll="poll"
        :items="details.items"
        :papers="papers"
        :draft="draft"
        @done="refresh"
      />
    </template>
    <BalancePart :balance="papers.balance" />
  </AskedPart>
</template>
