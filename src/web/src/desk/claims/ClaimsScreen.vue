<script setup lang="ts">
/** Owner registrations (登记与更正): a list, and a review queue that advances after each decision. */
import { computed, ref, watch } from 'vue';
import { useRoute, useRouter } from 'vue-router';
import { groupedSerial, room } from '../../base/figures.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { BASES } from '../../public/claims/words.ts';
import { moment } from '../calendar.ts';
import { useKeys } from '../keys.ts';
import KeyHint from '../parts/KeyHint.vue';
import ListFrame from '../parts/ListFrame.vue';
import PageActions from '../parts/PageActions.vue';
import { isInGroup, loadWork, usePlace } from '../work.ts';
import ClaimReview from './ClaimReview.vue';
import { findClaim, claimsPage, flatOf, linkToClaim, openClaims, type Claim } from './claims.ts';
import { STATES, TEXTS } from './words.ts';

const { community } = defineProps<{ community: string }>();
const route = useRoute();
const router = useRouter();
const context = usePlace();
const mayDecide = isInGroup(context.community.value);
/** The public form is available from the publication of the roll until the meeting is announced. */
const formLink = computed(() => {
  const poll = context.community.value?.polls.find(({ state }) =>
    ['roll_published', 'nominating', 'candidates_published'].includes(state),
  );
  return poll && `/p/${poll.poll}#/claims`;
});

const queueQuery = useQuery(() => openClaims(community));
const queue = computed(() => queueQuery.value ?? []);
/** The registration number in the URL. */
const selectedNumber = computed(() => String(route.query['claim'] ?? ''));
const queueIndex = computed(() => queue.value.findIndex(({ number }) => number === selectedNumber.value));
/** A registration that has been decided is not in the queue, so it is fetched separately. */
const linkedClaimQuery = useQuery(async () => ({
  claim: selectedNumber.value ? await findClaim(community, selectedNumber.value) : undefined,
}));
watch(selectedNumber, () => queueIndex.value < 0 && void linkedClaimQuery.again());
const claim = computed(
  () =>
    queue.value[queueIndex.value] ??
    (linkedClaimQuery.value?.claim?.number === selectedNumber.value ? linkedClaimQuery.value.claim : undefined),
);
/** Whether the user has agreed to view personal data since this screen was opened. */
const isReviewing = ref(false);

const show = (entry: Claim | undefined): unknown => entry && router.replace(linkToClaim(community, entry));
const startReview = (): unknown => {
  isReviewing.value = true;
  return queue.value[0] && router.push(linkToClaim(community, queue.value[0]));
};
const step = (offset: number): unknown =>
  queueIndex.value < 0 ? undefined : show(queue.value[queueIndex.value + offset]);
useKeys({ j: () => step(1), k: () => step(-1) });

async function showNext(): Promise<void> {
  const previousIndex = queueIndex.value;
  // Reload the queue, because colleagues may have decided other registrations.
  await queueQuery.again();
  const next = queue.value[previousIndex] ?? queue.value[0];
  await (next ? show(next) : router.replace({ query: {} }));
  await loadWork();
}

const position = computed(() =>
  bilingual(
    `第 ${queueIndex.value + 1} 份，共 ${queue.value.length} 份`,
    `${queueIndex.value + 1} of ${queue.value.length}`,
  ),
);
</script>

<template>
  <AskedPart :asked="queueQuery">
    <template v-if="claim">
      <p class="filters">
        <RouterLink :to="{ query: {} }">← {{ t(TEXTS.list) }}</RouterLink>
        <template v-if="queueIndex >= 0">
          <span>{{ t(position) }}</span>
          <button type="button" class="small-button" :disabled="queueIndex === 0" @click="step(-1)">
            {{ t(TEXTS.previous) }}<KeyHint name="K" />
          </button>
          <button type="button" class="small-button" :disabled="queueIndex === queue.length - 1" @click="step(1)">
            {{ t(TEXTS.next) }}<KeyHint name="J" />
          </button>
        </template>
      </p>
      <ClaimReview
        v-if="isReviewing"
        :key="claim.id"
        :community="community"
        :claim="claim"
        :may-decide="mayDecide"
        @decided="showNext"
      />
      <template v-else>
        <h1>{{ t(room(flatOf(claim))) }}</h1>
        <p class="panel">{{ t(TEXTS.logged) }}</p>
        <button type="button" class="button main" @click="isReviewing = true">{{ t(TEXTS.openIt) }}</button>
      </template>
    </template>

    <AskedPart v-else-if="selectedNumber" :asked="linkedClaimQuery"><p class="empty">{{ t(TEXTS.none) }}</p></AskedPart>
    <template v-else>
      <h1 class="unseen">{{ t(TEXTS.heading) }}</h1>
      <PageActions>
        <button v-if="mayDecide && queue.length > 0" type="button" class="button main" @click="startReview">
          {{ t(TEXTS.start) }} ({{ queue.length }})</button>
      </PageActions>
      <p class="soft">{{ t(TEXTS.logged) }}</p>
      <p v-if="mayDecide && formLink">
        <a class="button" :href="formLink" target="_blank" rel="noopener">{{ t(TEXTS.enterForOwner) }}</a>
      </p>
      <ListFrame
        :page="(query) => claimsPage(community, query)"
        :search="t(TEXTS.find)"
        :sheet="{ path: `/api/v1/communities/${community}/claims`, name: t(TEXTS.heading) }"
        :states="[
          ...Object.entries(STATES).map(([value, name]) => ({ value, name: t(name) })),
          { value: 'all', name: t(TEXTS.all) },
        ]"
      >
        <template #default="{ rows }">
          <div class="scroll">
            <table class="list">
              <thead>
                <tr>
                  <th>{{ t(TEXTS.unit) }}</th>
                  <th>{{ t(TEXTS.filed) }}</th>
                  <th>{{ t(TEXTS.basis) }}</th>
                  <th>{{ t(TEXTS.state) }}</th>
                  <th>{{ t(TEXTS.number) }}</th>
                </tr>
              </thead>
              <tbody>
                <tr v-for="entry in rows" :key="entry.id">
                  <td>
                    <RouterLink :to="linkToClaim(community, entry)" @click="isReviewing = true">
                      {{ t(room(flatOf(entry))) }}
                    </RouterLink>
                  </td>
                  <td>{{ t(moment(entry.created_at)) }}</td>
                  <td>{{ t(entry.is_phone_change ? TEXTS.phoneChange : (BASES[entry.basis] ?? TEXTS.basis)) }}</td>
                  <td>
                    <span class="tag" :class="{ warn: entry.state === 'open', good: entry.state === 'confirmed' }">
                      {{ t(STATES[entry.state]) }}
                    </span>
                  </td>
                  <td>{{ groupedSerial(entry.number) }}</td>
                </tr>
              </tbody>
            </table>
          </div>
        </template>
        <template #none>
          <p v-if="(route.query['state'] ?? 'open') === 'open' && queue.length === 0" class="empty">
            {{ t(TEXTS.allDone) }}
          </p>
          <p v-else class="empty">{{ t(TEXTS.none) }}</p>
        </template>
      </ListFrame>
    </template>
  </AskedPart>
</template>
