<script setup lang="ts">
/**
 * Shows a recorded vote's verdict, followed by the state of its objections, such as "The vote has passed; 1 objection,
 * unresolved".
 */
import { Gavel } from 'lucide';
import { computed, watch } from 'vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery } from '../../base/query.ts';
import { describeObjectionCounts } from '../../community/issues/issue.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { api } from '../client.ts';
import VerdictCard from '../term/VerdictCard.vue';
import { work } from '../work.ts';
import type { ListPath, Totals } from './list.ts';

type Verdict = NonNullable<Totals['verdict']>;

const { path, verdict } = defineProps<{ path: ListPath; verdict: Verdict; note: string }>();
const VERDICTS: Readonly<Record<Verdict, Bilingual>> = {
  carried: bilingual('表决通过', 'The vote has passed'),
  rejected: bilingual('表决未通过', 'The vote has failed'),
  no_decision: bilingual('未形成有效决定', 'No decision'),
  too_few_took_part: bilingual('未达参与比例，未形成有效决定', 'Turnout was too low, so no decision was made'),
};

const objectionsQuery = useQuery(() =>
  api.GET('/api/v1/communities/{community}/issues', {
    params: { path: { community: path.community }, query: { list: path.list } },
  }),
);
// The staff console reloads `work` whenever an objection is answered, so reload the objections then too.
watch(work, () => objectionsQuery.again());

const sentence = computed(() => {
  const outcome = VERDICTS[verdict];
  const objections = objectionsQuery.value && describeObjectionCounts(objectionsQuery.value.count);
  return objections ? bilingual(`${outcome.zh}；${objections.zh}`, `${outcome.en}; ${objections.en}`) : outcome;
});
</script>

<template>
  <AskedPart :asked="objectionsQuery">
    <VerdictCard :icon="Gavel" :heading="t(sentence)" :note="note" :is-warning="verdict !== 'carried'">
      <slot />
    </VerdictCard>
  </AskedPart>
</template>
