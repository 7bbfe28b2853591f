<script setup lang="ts">
/** Shows the stage that the paper count has reached: emptying the boxes, entering the ballots or sealing the sheet. */
import { computed, watch } from 'vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import { t } from '../../i18n/index.ts';
import { linkTo } from '../link.ts';
import FolderPart from '../parts/FolderPart.vue';
import { useRepeat } from '../repeat.ts';
import { session } from '../session.ts';
import { loadWork } from '../work.ts';
import TellerQuota from '../team/TellerQuota.vue';
import BalancePart from './BalancePart.vue';
import BoxesPart from './BoxesPart.vue';
import BundleCount from './bundles/BundleCount.vue';
import { deleteCountDrafts } from './bundles/count-draft.ts';
import ChangeCounters from './ChangeCounters.vue';
import CountProgress from './CountProgress.vue';
import EnvelopeDesk from './EnvelopeDesk.vue';
import PairCheck from './PairCheck.vue';
import { usePapers } from './papers.ts';
import SealPart from './SealPart.vue';
import { BOXES, TEXTS } from './words.ts';

type Stage = 'voting' | 'boxes' | 'no_papers' | 'opening' | 'counting' | 'sealing' | 'sealed';

const { community, poll } = defineProps<{ community: string; poll: string }>();
const { asked, isTeller } = usePapers(community, poll);
const ENDED_STATES = ['closed', 'counted', 'published', 'final', 'filed'];

const isRecount = computed(() => asked.value?.papers.recount === true && !asked.value.papers.sealed_at);
const stage = computed<Stage | undefined>(() => {
  if (!asked.value) return undefined;

  const { details, papers, boxes } = asked.value;
  if (!ENDED_STATES.includes(details.state)) return 'voting';
  if (boxes.takes_entries) return 'boxes';
  if (papers.agreed) return papers.sealed_at ? 'sealed' : 'sealing';
  if (papers.balance.returned === 0) return 'no_papers';
  return isRecount.value || boxes.openings.length > 0 ? 'counting' : 'opening';
});

// A recount needs someone who did not count before, so the service also admits staff who are not tellers.
const canCount = computed(() => (isRecount.value ? asked.value?.papers.partners !== undefined : isTeller.value));

watch(stage, (current, previous) => {
  if (current === 'sealed') deleteCountDrafts(poll);
  if (!previous) return;

  window.scrollTo(0, 0);
  void loadWork();
});

useRepeat(
  () => isRecount.value || ['open', 'closed'].includes(asked.value?.details.state ?? ''),
  () => asked.again(),
);

async function refresh(): Promise<void> {
  await Promise.all([asked.again(), loadWork()]);
}
</script>

<template>
  <h1 class="unseen">{{ t(TEXTS.count) }}</h1>
  <AskedPart v-slot="{ value: { details, papers, boxes } }" :asked="asked">
    <TellerQuota v-if="!papers.agreed" :community="community" :poll="poll" />
    <p v-if="isRecount" class="panel warn">{{ t(TEXTS.recountHow) }}</p>
    <p v-if="papers.set_aside && !papers.agreed" class="panel warn">
      {{ t(TEXTS.setAside) }}<b>{{ papers.set_aside.join('、') }}</b>
    </p>
    <p v-if="stage === 'voting'" class="empty">{{ t(TEXTS.countWhen) }}</p>
    <EnvelopeDesk
      v-else-if="stage === 'boxes' && isTeller"
      :overview="{ details, papers, boxes }"
      is-teller
      @changed="asked.again()"
    />
    <template v-else-if="stage === 'counting' && canCount">
      <PairCheck
        :key="session.me?.id ?? ''"
        :poll="details"
        :partners="papers.partners ?? []"
        :has-entered="Boolean(papers.own_step)"
      >
        <BundleCount :poll="details" :papers="papers" @submitted="refresh" />
      </PairCheck>
      <FoldPart v-if="!isRecount && boxes.openings.length > 0" :title="t(BOXES.photos)">
        <FolderPart :community="community" :poll="poll" folder="boxes" :name="t(BOXES.photos)" @changed="refresh" />
      </FoldPart>
      <ChangeCounters v-if="papers.entered.length > 0" @done="refresh" />
    </template>
    <template v-else>
      <p v-if="stage === 'no_papers'" class="panel">
        {{ t(TEXTS.noPapers) }}
        <RouterLink :to="linkTo('result', community, poll)">{{ t(TEXTS.toResult) }}</RouterLink>
      </p>
      <CountProgress v-else-if="!isTeller && !isRecount && stage !== 'sealed'" :overview="{ details, papers, boxes }" />
      <p v-if="stage === 'counting' && isRecount" class="card">{{ t(TEXTS.cannotRecount) }}</p>
      <SealPart
        v-if="papers.agreed"
        :papers="papers"
        :is-teller="canCount"
        :needs-photos="!isRecount && boxes.photos === 0"
        @done="refresh"
      />
      <BoxesPart
        v-if="!isRecount && papers.balance.issued > 0"
        :poll="details"
        :boxes="boxes"
        :can-record="isTeller"
        @changed="refresh"
      />
      <BalancePart :balance="papers.balance" />
      <p v-if="isTeller && papers.balance.issued > 0 && details.state !== 'filed'">
        <RouterLink :to="linkTo('papers', community, poll)">{{ t(TEXTS.addLists) }}</RouterLink>
      </p>
    </template>
  </AskedPart>
</template>
