<script setup lang="ts">
/** Changes of owner (业主变更): one person enters an heir or buyer after the announcement, and another approves. */
import { ref, shallowRef } from 'vue';
import { RouterLink } from 'vue-router';
import { room } from '../../base/figures.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import { useQuery, type Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { api } from '../client.ts';
import { linkTo } from '../link.ts';
import { loadRollChanges } from '../news/load.ts';
import NewsButton from '../news/NewsButton.vue';
import { useCommunity } from '../parts/place.ts';
import CorrectPart from '../roll/CorrectPart.vue';
import { linkToFlat } from '../roll/flats.ts';
import { findFlatCard } from '../roll/voters.ts';
import { loadWork } from '../work.ts';
import SecondReview from './SecondReview.vue';
import { TEXTS } from './words.ts';

type Change = Schema<'OwnerChange'>;

const { community, poll } = defineProps<{ community: string; poll: string }>();

const { isEditor } = useCommunity();
const waitingQuery = useQuery(() => {
  const params = { path: { community, poll } };
  return api.POST('/api/v1/communities/{community}/polls/{poll}/owner-changes/look', { params });
});

/** Decided changes stay on the screen, because they show the next step. */
const decided = shallowRef<readonly Change[]>([]);
const listChanges = (waiting: readonly Change[]): Change[] => [
  ...decided.value,
  ...waiting.filter(({ id }) => decided.value.every((change) => change.id !== id)),
];

async function showDecision(change: Change, state: Change['review']['state']): Promise<void> {
  decided.value = [...decided.value, { ...change, review: { ...change.review, state } }];
  await waitingQuery.again();
}

const enteredFlat = ref('');
const isFlatMissing = ref(false);
const flat = shallowRef<Schema<'Address'> & { id: string; names: string }>();
const [findFlat, { sending, problem }] = useAction(async () => {
  const card = await findFlatCard(community, enteredFlat.value);
  flat.value = card?.unit;
  isFlatMissing.value = !card;
});

async function showEntry(): Promise<void> {
  flat.value = undefined;
  enteredFlat.value = '';
  await Promise.all([waitingQuery.again(), loadWork()]);
  scrollTo(0, 0);
}
</script>

<template>
  <h1>{{ t(TEXTS.title) }}</h1>
  <AskedPart v-slot="{ value: { changes } }" :asked="waitingQuery">
    <section v-for="change in listChanges(changes)" :key="change.id" class="card">
      <SecondReview
        :subject="{ poll, change: change.id }"
        :review="change.review"
        @reviewed="showDecision(change, $event)"
      >
        {{ t(room(change.unit)) }} · {{ t(TEXTS.enteredBy(change.entered_by)) }}
      </SecondReview>
      <RouterLink
        v-if="change.review.state === 'approved' && change.review.added?.length"
        class="button"
        :to="linkToFlat(community, change.unit)"
      >
        {{ t(TEXTS.toFlat) }}
      </RouterLink>
      <RouterLink v-else-if="change.claim_number" :to="linkTo(`claims?claim=${change.claim_number}`, community)">
        {{ t(TEXTS.documents) }}
      </RouterLink>
      <NewsButton v-if="change.review.state === 'approved'" :write="() => loadRollChanges(poll)" :poll="poll" />
    </section>
  </AskedPart>
  <section v-if="isEditor" class="card">
    <h2>{{ t(TEXTS.enter) }}</h2>
    <p>{{ t(TEXTS.seeDocuments) }}</p>
    <form @submit.prevent="findFlat">
      <TextField
        v-model="enteredFlat"
        :label="t(TEXTS.flat)"
        :hint="t(TEXTS.flatHint)"
        :most="60"
        :wrong="isFlatMissing ? t(TEXTS.noSuchFlat) : undefined"
      />
      <FormProblem :problem="problem" />
      <button type="submit" class="button" :disabled="sending">{{ t(TEXTS.find) }}</button>
    </form>
    <template v-if="flat">
      <h3>{{ t(room(flat)) }} <span lang="zh-CN">{{ flat.names }}</span></h3>
      <CorrectPart :key="flat.id" :unit="flat.id" owners-only @done="showEntry" />
    </template>
  </section>
</template>
