<script setup lang="ts">
/** Registrations (核对登记): one queue of everything that owners have sent, which advances after each decision. */
import { CircleCheck, ScanLine } from 'lucide';
import { computed, ref, shallowRef, watch } from 'vue';
import { useRoute, useRouter } from 'vue-router';
import { room } from '../../base/figures.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery } from '../../base/query.ts';
import { hasPublicAddress } from '../../base/service.ts';
import { t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import { useKeys } from '../keys.ts';
import { linkTo } from '../link.ts';
import PageActions from '../parts/PageActions.vue';
import { useCommunity } from '../parts/place.ts';
import { loadWork } from '../work.ts';
import ClaimCard from './ClaimCard.vue';
import { findClaim, flatOf, linkToClaim, type Claim } from './claims.ts';
import { applyOutcome, findEntry, findPart, listFollowing, type Entry, type Outcome, type Queue } from './queue.ts';
import QueueList from './QueueList.vue';
import { OUTCOMES, QUEUE_TEXTS, TEXTS } from './words.ts';
import '../parts/review.css';
import './claims.css';

const { community } = defineProps<{ community: string }>();
const route = useRoute();
const router = useRouter();
const { isEditor } = useCommunity();

const queueQuery = useQuery(() =>
  api.GET('/api/v1/communities/{community}/claim-queue', { params: { path: { community } } }),
);

/** The number in the URL. A decision sets it ahead of the router, so that no other registration opens in between. */
const chosenNumber = ref('');
watch(
  () => route.query['claim'],
  (number) => (chosenNumber.value = String(number ?? '').replace('-', '')),
  { immediate: true },
);

/** Passes over the registrations that only a colleague can approve, unless there are no others. */
const pickFirst = (entries: readonly Entry[]): Entry | undefined =>
  entries.find((entry) => isEditor.value || (entry.way && entry.is_listed)) ?? entries[0];
const findOldest = (queue: Queue): Entry | undefined =>
  pickFirst(queue.in_review.items) ?? pickFirst(queue.live_checks.items);

const entry = computed<Entry | undefined>(() => {
  const queue = queueQuery.value;
  return queue && (chosenNumber.value ? findEntry(queue, chosenNumber.value) : findOldest(queue));
});

/** A registration that has been decided is not in the queue, so it is fetched separately. */
const linkedNumber = computed<string>(() => (queueQuery.value && !entry.value ? chosenNumber.value : ''));
const linkedQuery = useQuery(async () => {
  const number = linkedNumber.value;
  return { number, claim: number ? await findClaim(community, number) : undefined };
});
watch(linkedNumber, () => void linkedQuery.again());
const linked = computed(() => (linkedQuery.value?.number === linkedNumber.value ? linkedQuery.value : undefined));

const claim = computed<Claim | undefined>(() => entry.value?.claim ?? linked.value?.claim);
const part = computed(() => queueQuery.value && claim.value && findPart(queueQuery.value, claim.value.number));

function open(next: Claim | undefined): void {
  chosenNumber.value = next?.number ?? '';
  void router.replace({ query: next ? { claim: next.number } : {} });
}

function step(offset: number): void {
  const items = part.value && queueQuery.value ? queueQuery.value[part.value].items : [];
  const neighbour = items[items.findIndex((other) => other === entry.value) + offset];
  if (neighbour) open(neighbour.claim);
}
useKeys({ j: () => step(1), k: () => step(-1) });

const previous = shallowRef<{ claim: Claim; outcome: keyof typeof OUTCOMES }>();
const isReloading = ref(false);

/** No registration is open meanwhile, because the new queue would replace it under the reviewer's eyes. */
async function reload(): Promise<void> {
  isReloading.value = true;
  await queueQuery.again();
  isReloading.value = false;
}

async function advance(decided: Claim, outcome: Outcome): Promise<void> {
  const queue = queueQuery.value;
  if (!queue) return;

  const hasChangedRoll = outcome === 'confirmed' || (outcome !== 'rejected' && entry.value?.is_listed === false);
  const next = part.value === 'rejected' ? findOldest(queue) : pickFirst(listFollowing(queue, decided.number));
  queueQuery.value = applyOutcome(queue, decided, outcome);
  previous.value = { claim: decided, outcome };
  open(next?.claim);

  // More may have arrived, and the server sends only the beginning of a long queue.
  if (!next) await reload();
  // A change of the roll can create a task for a second reviewer, or complete the task to create a roll.
  if (!next || hasChangedRoll) await loadWork();
}

/** An undo outdates the header's report of the last decision. */
async function reloadAfterChange(changed: Claim): Promise<void> {
  await queueQuery.again();
  if (previous.value?.claim.id === changed.id) previous.value = undefined;
}

/** A colleague is working on the same queue, so this copy probably has more that are already decided. */
async function catchUp(outdated: Claim): Promise<void> {
  previous.value = { claim: outdated, outcome: 'elsewhere' };
  open(undefined);
  await reload();
}
</script>

<template>
  <h1 class="unseen">{{ t(QUEUE_TEXTS.heading) }}</h1>
  <PageActions>
    <p class="claims-status previous-claim" role="status">
      <RouterLink v-if="previous" :to="linkToClaim(community, previous.claim)">
        {{ t(OUTCOMES[previous.outcome](room(flatOf(previous.claim)))) }}
      </RouterLink>
    </p>
    <p v-if="queueQuery.value" class="claims-status soft">
      {{ t(QUEUE_TEXTS.enrolled(queueQuery.value.enrolled_count)) }}
    </p>
    <RouterLink v-if="hasPublicAddress()" class="button" :to="linkTo('claims/live', community)">
      <AppIcon :icon="ScanLine" />{{ t(QUEUE_TEXTS.checkLive) }}
    </RouterLink>
  </PageActions>

  <AskedPart v-slot="{ value: queue }" :asked="queueQuery">
    <div class="grid claims-work">
      <QueueList :community="community" :queue="queue" :selected="claim?.number" :open-part="part" @open="open" />
      <section v-if="isReloading" class="card" aria-busy="true"></section>
      <ClaimCard
        v-else-if="claim"
        :key="claim.id"
        :claim="claim"
        :is-queued="part === 'in_review' && previous?.claim.id !== claim.id"
        @decided="advance(claim, $event)"
        @outdated="catchUp(claim)"
        @changed="reloadAfterChange(claim)"
      />
      <section v-else class="card no-claim">
        <AskedPart v-if="chosenNumber" :asked="linkedQuery"><p v-if="linked">{{ t(TEXTS.none) }}</p></AskedPart>
        <template v-else>
          <span class="tile good"><AppIcon :icon="CircleCheck" /></span>
          <h2>{{ t(queue.for_colleagues ? QUEUE_TEXTS.noneForYou : QUEUE_TEXTS.allDone) }}</h2>
        </template>
      </section>
    </div>
  </AskedPart>
</template>
