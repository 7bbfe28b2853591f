<script setup lang="ts">
/** 登记与更正: owners' claims as a list, and as a queue in which the next one comes by itself. */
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
import { claimNumbered, claimsPage, flatOf, linkToClaim, openClaims, type Claim } from './claims.ts';
import { STATES, T } from './words.ts';

const { community } = defineProps<{ community: string }>();
const [route, router] = [useRoute(), useRouter()];
const place = usePlace();
const decides = isInGroup(place.community.value);
/** The public page has the form from the publication of the roll until the meeting is announced. */
const formLink = computed(() => {
  const poll = place.community.value?.polls.find(({ state }) =>
    ['roll_published', 'nominating', 'candidates_published'].includes(state),
  );
  return poll && `/p/${poll.poll}#/claims`;
});

const asked = ask(() => openClaims(community));
const open = computed(() => asked.value ?? []);
/** The number of the claim in the address. */
const wanted = computed(() => String(route.query['claim'] ?? ''));
const at = computed(() => open.value.findIndex(({ number }) => number === wanted.value));
/** One that is decided already is not in the queue. */
const other = ask(async () => ({ claim: wanted.value ? await claimNumbered(community, wanted.value) : undefined }));
watch(wanted, () => at.value < 0 && void other.again());
const claim = computed(
  () => open.value[at.value] ?? (other.value?.claim?.number === wanted.value ? other.value.claim : undefined),
);
/** Whether the reader has said, since the page was loaded, that they want to see personal data. */
const looking = ref(false);

const show = (own: Claim | undefined): unknown => own && router.replace(linkToClaim(community, own));
const begin = (): unknown => {
  looking.value = true;
  return open.value[0] && router.push(linkToClaim(community, open.value[0]));
};
const step = (by: number): unknown => (at.value < 0 ? undefined : show(open.value[at.value + by]));
useKeys({ j: () => step(1), k: () => step(-1) });

async function decided(): Promise<void> {
  const before = at.value;
  // Colleagues decide too: only what is still open comes next.
  await asked.again();
  const next = open.value[before] ?? open.value[0];
  await (next ? show(next) : router.replace({ query: {} }));
  await loadWork();
}
const position = computed(() =>
  said(`第 ${at.value + 1} 份，共 ${open.value.length} 份`, `${at.value + 1} of ${open.value.length}`),
);
</script>

<template>
  <AskedPart :asked="asked">
    <template v-if="claim">
      <p class="filters">
        <RouterLink :to="{ query: {} }">← {{ say(T.list) }}</RouterLink>
        <template v-if="at >= 0">
          <span>{{ say(position) }}</span>
          <button type="button" class="small-button" :disabled="at === 0" @click="step(-1)"
            >{{ say(T.previous) }}<KeyHint name="K" /></button
          >
          <button type="button" class="small-button" :disabled="at === open.length - 1" @click="step(1)"
            >{{ say(T.next) }}<KeyHint name="J" /></button
          >
        </template>
      </p>
      <ClaimReview
        v-if="looking"
        :key="claim.id"
        :community="community"
        :claim="claim"
        :decides="decides"
        @decided="decided"
      />
      <template v-else>
        <h1>{{ say(room(flatOf(claim))) }}</h1>
        <p class="panel">{{ say(T.logged) }}</p>
        <button type="button" class="button main" @click="looking = true">{{ say(T.openIt) }}</button>
      </template>
    </template>

    <AskedPart v-else-if="wanted" :asked="other"><p class="empty">{{ say(T.none) }}</p></AskedPart>
    <template v-else>
      <h1 class="unseen">{{ say(T.heading) }}</h1>
      <PageActions
        ><button v-if="decides && open.length > 0" type="button" class="button main" @click="begin"
          >{{ say(T.start) }} ({{ open.length }})</button
        ></PageActions
      >
      <p class="soft">{{ say(T.logged) }}</p>
      <p v-if="decides && formLink">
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
                <tr v-for="own in rows" :key="own.id">
                  <td
                    ><RouterLink :to="linkToClaim(community, own)" @click="looking = true">{{
                      say(room(flatOf(own)))
                    }}</RouterLink></td
                  >
                  <td>{{ say(moment(own.created_at)) }}</td>
                  <td>{{ say(own.is_phone_change ? T.phoneChange : (BASES[own.basis] ?? T.basis)) }}</td>
                  <td
                    ><span class="tag" :class="{ warn: own.state === 'open', good: own.state === 'confirmed' }">{{
                      say(STATES[own.state])
                    }}</span></td
                  >
                  <td>{{ groupedSerial(own.number) }}</td>
                </tr>
              </tbody>
            </table>
          </div>
        </template>
        <template #none>
          <p v-if="(route.query['state'] ?? 'open') === 'open' && open.length === 0" class="empty">{{
            say(T.allDone)
          }}</p>
          <p v-else class="empty">{{ say(T.none) }}</p>
        </template>
      </ListFrame>
    </template>
  </AskedPart>
</template>
