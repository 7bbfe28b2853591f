<script setup lang="ts">
/** Owner registrations (登记与更正): a list, and a review queue that advances after each decision. */
import { computed, ref, watch } from 'vue';
import { useRoute, useRouter } from 'vue-router';
import { said } from '../../audit/said.ts';
import { ask } from '../../base/asked.ts';
import { groupedSerial, room } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { BASES } from '../../public/claims/words.ts';
import { moment } from '../calendar.ts';
import { useKeys } from '../keys.ts';
import KeyHint from '../parts/KeyHint.vue';
import ListFrame from '../parts/ListFrame.vue';
import PageActions from '../parts/PageActions.vue';
import { isInGroup, loadWork, usePlace } from '../work.ts';
import ClaimReview from './ClaimReview.vue';
import { findClaim, claimsPage, flatOf, linkToClaim, openClaims, type Claim } from './claims.ts';
import { STATES, T } from './words.ts';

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

const queueQuery = ask(() => openClaims(community));
const queue = computed(() => queueQuery.value ?? []);
/** The registration number in the URL. */
const selectedNumber = computed(() => String(route.query['claim'] ?? ''));
const queueIndex = computed(() => queue.value.findIndex(({ number }) => number === selectedNumber.value));
/** A registration that has been decided is not in the queue, so it is fetched separately. */
const linkedClaimQuery = ask(async () => ({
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
  said(
    `第 ${queueIndex.value + 1} 份，共 ${queue.value.length} 份`,
    `${queueIndex.value + 1} of ${queue.value.length}`,
  ),
);
</script>

<template>
  <AskedPart :asked="queueQuery">
    <template v-if="claim">
      <p class="filters">
        <RouterLink :to="{ query: {} }">← {{ say(T.list) }}</RouterLink>
        <template v-if="queueIndex >= 0">
          <span>{{ say(position) }}</span>
          <button type="button" class="small-button" :disabled="queueIndex === 0" @click="step(-1)"
            >{{ say(T.previous) }}<KeyHint name="K" /></button
          >
          <button type="button" class="small-button" :disabled="queueIndex === queue.length - 1" @click="step(1)"
            >{{ say(T.next) }}<KeyHint name="J" /></button
          >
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
        <h1>{{ say(room(flatOf(claim))) }}</h1>
        <p class="panel">{{ say(T.logged) }}</p>
        <button type="button" class="button main" @click="isReviewing = true">{{ say(T.openIt) }}</button>
      </template>
    </template>

    <AskedPart v-else-if="selectedNumber" :asked="linkedClaimQuery"><p class="empty">{{ say(T.none) }}</p></AskedPart>
    <template v-else>
      <h1 class="unseen">{{ say(T.heading) }}</h1>
      <PageActions
        ><button v-if="mayDecide && queue.length > 0" type="button" class="button main" @click="startReview"
          >{{ say(T.start) }} ({{ queue.length }})</button
        ></PageActions
      >
      <p class="soft">{{ say(T.logged) }}</p>
      <p v-if="mayDecide && formLink">
        <a class="button" :href="formLink" target="_blank" rel="noopener">{{ say(T.enterForOwner) }}</a>
      </p>
      <ListFrame
        :page="(query) => claimsPage(community, query)"
        :search="say(T.find)"
        :sheet="{ path: `/api/v1/communities/${community}/claims`, name: say(T.heading) }"
        :states="[
          ...Object.entries(STATES).map(([value, name]) => ({ value, name: say(name) })),
          { value: 'all', name: say(T.all) },
        ]"
      >
        <template #default="{ rows }">
          <div class="scroll">
            <table class="list">
              <thead>
                <tr>
                  <th>{{ say(T.unit) }}</th>
                  <th>{{ say(T.filed) }}</th>
                  <th>{{ say(T.basis) }}</th>
                  <th>{{ say(T.state) }}</th>
                  <th>{{ say(T.number) }}</th>
                </tr>
              </thead>
              <tbody>
                <tr v-for="entry in rows" :key="entry.id">
                  <td
                    ><RouterLink :to="linkToClaim(community, entry)" @click="isReviewing = true">{{
                      say(room(flatOf(entry)))
                    }}</RouterLink></td
                  >
                  <td>{{ say(moment(entry.created_at)) }}</td>
                  <td>{{ say(entry.is_phone_change ? T.phoneChange : (BASES[entry.basis] ?? T.basis)) }}</td>
                  <td
                    ><span class="tag" :class="{ warn: entry.state === 'open', good: entry.state === 'confirmed' }">{{
                      say(STATES[entry.state])
                    }}</span></td
                  >
                  <td>{{ groupedSerial(entry.number) }}</td>
                </tr>
              </tbody>
            </table>
          </div>
        </template>
        <template #none>
          <p v-if="(route.query['state'] ?? 'open') === 'open' && queue.length === 0" class="empty">{{
            say(T.allDone)
          }}</p>
          <p v-else class="empty">{{ say(T.none) }}</p>
        </template>
      </ListFrame>
    </template>
  </AskedPart>
</template>
