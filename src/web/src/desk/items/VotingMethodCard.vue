<script setup lang="ts">
/** Says how owners will vote, and lets staff change that in a draft. */
import { computed } from 'vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import { useQuery, type Schema } from '../../base/query.ts';
import { hasPublicAddress } from '../../base/service.ts';
import { t, type Bilingual } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { api, type Versioned } from '../client.ts';
import { loadWork } from '../work.ts';
import { expectsSignedBallots, type VotingMethod } from './place-method.ts';
import { bodyOf, textOf } from './questions.ts';
import { explainMethod, METHOD } from './voting-method.ts';

const { poll, mayEdit } = defineProps<{ poll: Versioned<Schema<'Poll'>>; mayEdit: boolean }>();
const emit = defineEmits<{ changed: [] }>();

const isPaperOnly = computed(() => poll.value.paper_only === true);
const isSigned = computed(() => poll.value.ballot === 'signed');
const lines = computed(() => explainMethod(isPaperOnly.value, isSigned.value));
const canChange = computed(() => mayEdit && poll.value.state === 'draft');

const signedQuery = useQuery(async () => canChange.value && expectsSignedBallots(poll.value.community));
const isSignedExpected = computed(() => signedQuery.value === true);

const SIGNED: VotingMethod = { paper_only: true, ballot: 'signed' };

const alternatives = computed(() => {
  const offered: { label: Bilingual; method: VotingMethod }[] = [];
  if (isSigned.value) offered.push({ label: METHOD.toSecret, method: { ballot: 'secret' } });
  else if (isSignedExpected.value) offered.push({ label: METHOD.toSigned, method: SIGNED });

  if (!isPaperOnly.value) offered.push({ label: METHOD.toPaper, method: { paper_only: true } });
  else if (hasPublicAddress()) offered.push({ label: METHOD.toPhones, method: { paper_only: false } });
  return offered;
});

const [switchTo, { sending, problem }] = useAction(async (method: VotingMethod) => {
  const path = { community: poll.value.community, poll: poll.value.id };
  await api.PUT('/api/v1/communities/{community}/polls/{poll}', {
    params: { path, header: { 'If-Match': poll.version } },
    body: { ...bodyOf(textOf(poll.value)), ...method },
  });

  emit('changed');
  await loadWork();
});
</script>

<template>
  <section v-if="lines.length > 0 || canChange" class="card">
    <h2>{{ t(METHOD.heading) }}</h2>
    <p v-for="line in lines" :key="line.en">{{ t(line) }}</p>
    <p v-if="isSignedExpected && !isSigned" class="panel warn">{{ t(METHOD.signedExpected) }}</p>
    <FormProblem :problem="problem" />
    <template v-if="canChange">
      <p v-if="alternatives.length > 0" class="actions">
        <button
          v-for="{ label, method } in alternatives"
          :key="label.en"
          type="button"
          class="button"
          :disabled="sending"
          @click="switchTo(method)"
        >
          {{ t(label) }}
        </button>
        <span class="hint">{{ t(METHOD.fixed) }}</span>
      </p>
      <FoldPart v-if="isPaperOnly && !isSigned && !isSignedExpected" :title="t(METHOD.wantsSigned)">
        <p>{{ t(METHOD.signedHow) }}</p>
        <button type="button" class="button" :disabled="sending" @click="switchTo(SIGNED)">
          {{ t(METHOD.toSigned) }}
        </button>
      </FoldPart>
    </template>
  </section>
</template>
