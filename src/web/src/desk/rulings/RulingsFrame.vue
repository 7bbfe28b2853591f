<script setup lang="ts">
/** Wraps the Result screen. Rulings appear above it while one is needed, and are otherwise folded away below it. */
import { Gavel } from 'lucide';
import { computed, ref, watch } from 'vue';
import type { Phase } from '../../api/enums.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import ProblemNote from '../../base/parts/ProblemNote.vue';
import { useQuery } from '../../base/query.ts';
import { t, type Bilingual } from '../../i18n/index.ts';
import { api } from '../client.ts';
import { linkTo } from '../link.ts';
import { useRepeat } from '../repeat.ts';
import OrderScanButton from './OrderScanButton.vue';
import ProposalCard from './ProposalCard.vue';
import ProposeDialog from './ProposeDialog.vue';
import { readRulings } from './rulings.ts';
import { TEXTS } from './words.ts';

const { community, poll, state } = defineProps<{ community: string; poll: string; state: Phase | undefined }>();
const path = { community, poll };
const emit = defineEmits<{ changed: [] }>();

const query = useQuery(async () => {
  const [rulings, { items }] = await Promise.all([
    readRulings(community, poll),
    api.GET('/api/v1/public/polls/{poll}', { params: { path: { poll } } }),
  ]);
  return { ...rulings, agenda: items };
});
const rulings = computed(() => query.value);
/** Auditors cannot read rulings, and a draft has no public agenda. Neither is worth an error message. */
const problem = computed(() =>
  query.problem && ![403, 404].includes(query.problem.status) ? query.problem : undefined,
);

const hasProposals = computed(() => Boolean(rulings.value?.proposals.length));
const orders = computed(() => rulings.value?.rulings.filter(({ kind }) => kind === 'order') ?? []);
/** A final result can always be annulled by an order, so only the people who may not rule have no option. */
const isExcluded = computed(() => (state === 'final' || state === 'filed') && rulings.value?.options.length === 0);
const heading = computed((): Bilingual | undefined => {
  if (hasProposals.value) return TEXTS.needsConfirmation;
  if (rulings.value?.awaiting === 'recount') return TEXTS.needsRecount;
  return rulings.value?.awaiting ? TEXTS.needsRuling : undefined;
});

async function refresh(): Promise<void> {
  emit('changed');
  await query.again();
}

const isProposing = ref(false);
async function showProposal(): Promise<void> {
  await refresh();
  isProposing.value = false;
  window.scrollTo(0, 0);
}

useRepeat(() => hasProposals.value, refresh);
watch(
  () => state,
  (_, previous) => previous && query.again(),
);
</script>

<template>
  <ProblemNote v-if="problem" :problem="problem" @again="query.again()" />
  <section v-if="rulings && heading" class="card">
    <h2>{{ t(heading) }}</h2>
    <ProposalCard
      v-for="proposal in rulings.proposals"
      :key="proposal.number"
      v-bind="path"
      :proposal="proposal"
      :agenda="rulings.agenda"
      @changed="refresh"
    />
    <p v-if="heading === TEXTS.needsRuling">{{ t(TEXTS.how) }}</p>
    <RouterLink v-if="rulings.awaiting === 'recount'" class="button main" :to="linkTo('count', community, poll)">
      {{ t(TEXTS.toRecount) }}
    </RouterLink>
    <button
      v-if="rulings.options.length > 0"
      type="button"
      class="button"
      :class="{ main: heading === TEXTS.needsRuling }"
      @click="isProposing = true"
    >
      {{ t(heading === TEXTS.needsRuling ? TEXTS.propose : TEXTS.proposeOther) }}
    </button>
    <p v-else-if="heading === TEXTS.needsRuling" class="soft">{{ t(TEXTS.nothingToPropose) }}</p>
  </section>
  <slot />
  <FoldPart v-if="rulings && !heading && rulings.options.length > 0" :icon="Gavel" :title="t(TEXTS.folded)">
    <p v-if="state === 'counted' || state === 'published'">{{ t(TEXTS.objectFirst) }}</p>
    <p>{{ t(TEXTS.how) }}</p>
    <button type="button" class="button" @click="isProposing = true">{{ t(TEXTS.propose) }}</button>
    <OrderScanButton v-for="order in orders" :key="order.number" v-bind="path" :ruling="order" />
  </FoldPart>
  <FoldPart v-else-if="rulings && !heading && isExcluded" :icon="Gavel" :title="t(TEXTS.folded)">
    <p>{{ t(TEXTS.askAnother) }}</p>
  </FoldPart>
  <ProposeDialog
    v-if="rulings && isProposing"
    v-bind="path"
    :rulings="rulings"
    :agenda="rulings.agenda"
    @close="isProposing = false"
    @done="showProposal"
  />
</template>
