<script setup lang="ts">
/** Asks how an upheld objection affects the votes, which decides whether the result needs a ruling. */
import { computed } from 'vue';
import type { Form } from '../../base/form.ts';
import { room } from '../../base/figures.ts';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import { t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import type { ListedVoter } from '../parts/listed-voter.ts';
import VotersField from '../parts/VotersField.vue';
import { isCounted } from '../timeline/progress.ts';
import { usePlace } from '../work.ts';
import { upholds, type Finding, type Objection } from './answer.ts';
import { FINDINGS, ROLL_FINDINGS, TEXTS } from './words.ts';

const { community, poll, objection } = defineProps<{
  community: string;
  poll: string;
  objection: Objection;
  /** The flat that the objection concerns. */
  flat: string | undefined;
  wrong: Form['wrong'];
}>();
const finding = defineModel<Finding | ''>('finding', { required: true });
const voters = defineModel<readonly ListedVoter[]>('voters', { required: true });

const { poll: pollWork } = usePlace();
const state = computed(() => pollWork.value?.state ?? '');
const choices = computed(() => {
  const findings: Finding[] = ['voters', 'none'];
  if (isCounted(state.value)) findings.unshift('miscount');
  if (upholds(objection.answer?.decision)) findings.unshift('unchanged');

  const names = objection.about === 'roll' ? ROLL_FINDINGS : FINDINGS;
  return findings.map((value) => ({ value, name: t(names[value]) }));
});

/** Searches the poll's locked voter list, because the community's roll may number its voters differently. */
async function search(q: string): Promise<ListedVoter[]> {
  const { items } = await api.GET('/api/v1/communities/{community}/polls/{poll}/homes', {
    params: { path: { community, poll }, query: { q, limit: 2 } },
  });
  return items.map((home) => ({ number: home.number, words: `${t(room(home))} ${home.name}` }));
}
</script>

<template>
  <ChoiceField v-model="finding" :label="t(TEXTS.finding)" :choices="choices" :wrong="wrong['miscount']" />
  <p v-if="finding === 'miscount'" class="panel warn">{{ t(TEXTS.miscountEffect) }}</p>
  <p v-if="finding === 'none' && isCounted(state) && upholds(objection.answer?.decision)" class="hint">
    {{ t(TEXTS.findingRemains) }}
  </p>
  <template v-if="finding === 'voters'">
    <VotersField
      v-model="voters"
      :label="t(TEXTS.voters)"
      :wrong="wrong['voters']"
      :search="search"
      :first-flat="objection.about === 'ballot' ? flat : undefined"
    />
    <p class="panel warn">{{ t(TEXTS.votersEffect) }}</p>
    <p v-if="objection.about === 'ballot' && state === 'open'" class="panel">{{ t(TEXTS.voteAgain) }}</p>
  </template>
</template>
