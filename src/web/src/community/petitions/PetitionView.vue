<script setup lang="ts">
/** Shows a petition. The initiator sees more at the same URL, so any link that they share also works for neighbours. */
import { ref } from 'vue';
import { fetchJson, Refused } from '../../base/api.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import PetitionProgress from '../../base/parts/PetitionProgress.vue';
import TakenDownNote from '../../base/parts/TakenDownNote.vue';
import { STATES, TITLES, type PetitionDetails } from '../../base/petition.ts';
import { orNone, useQuery } from '../../base/query.ts';
import { COMMON_TEXTS } from '../../base/words.ts';
import { hasSms } from '../../base/service.ts';
import { t } from '../../i18n/index.ts';
import { linkTo } from '../../public/place.ts';
import { path, type Community } from '../community.ts';
import RestoreNote from '../parts/RestoreNote.vue';
import EnterForm from './EnterForm.vue';
import InitiatorPart from './InitiatorPart.vue';
import NextStep from './NextStep.vue';
import { isTemporary } from './outbox.ts';
import OutboxPart from './OutboxPart.vue';
import MySignature from './MySignature.vue';
import { detailsCache, fetchAsInitiator, useStoredPass, withPass } from './passes.ts';
import ReadersNote from './ReadersNote.vue';
import { describeEnd, TEXTS } from './words.ts';

const { id, part } = defineProps<{ community: Community; id: string; part: string }>();
const route = `petitions/${encodeURIComponent(id)}` as const;
const link = linkTo('petitions', id);

const isStale = ref(false);
async function loadDetails(): Promise<PetitionDetails | undefined> {
  try {
    const details = await fetchAsInitiator((options) => fetchJson(path(`initiator/${route}`), options));
    if (!details) return undefined;
    detailsCache.set(id, details);
    isStale.value = false;
  } catch (reason) {
    if (reason instanceof Refused && reason.status === 404) return undefined;
    if (!(reason instanceof Refused && isTemporary(reason) && detailsCache.has(id))) throw reason;
    isStale.value = true;
  }
  return detailsCache.get(id);
}

/** The user's own signature. It is only loaded if this tab has the signer's token. */
const mySignature = useQuery(async () => {
  const pass = useStoredPass(id);
  return part === '' && pass.value
    ? withPass(pass, (options) => fetchJson(path(`${route}/signature`), options))
    : undefined;
});

const petitionQuery = useQuery(async () => {
  const details = await loadDetails();
  return { details, petition: details?.petition ?? (await orNone(fetchJson(path(route), { fresh: true }))) };
});
// Show the form at once from the cache: on a weak signal the request hangs while a neighbour waits at the door.
const cachedDetails = detailsCache.get(id);
if (part === 'enter' && cachedDetails)
  petitionQuery.value = { details: cachedDetails, petition: cachedDetails.petition };
</script>

<template>
  <OutboxPart :id="id" :shows-names="part === ''" @outdated="petitionQuery.again()" />
  <AskedPart v-slot="{ value: { petition, details } }" :asked="petitionQuery">
    <template v-if="!petition">
      <h1 tabindex="-1">{{ t(TEXTS.petitions) }}</h1>
      <p class="card">{{ t(TEXTS.unknownPetition) }}</p>
      <RestoreNote :community="community" about="gone" />
    </template>
    <MySignature
      v-else-if="hasSms() && (part === 'sign' || part === 'own')"
      :petition="petition"
      :community-name="community.name"
      :signs-at-once="part === 'sign' && petition.state === 'open'"
      @outdated="petitionQuery.again()"
    >
      <RestoreNote
        v-if="petition.state === 'open'"
        :community="community"
        about="petition"
        :since="petition.opened_at"
      />
    </MySignature>
    <template v-else>
      <!-- After submission, the initiator's card shows the status and the remaining steps. -->
      <p
        v-if="petition.state === 'open' ? part === '' : !(details && petition.state === 'handed_in')"
        class="petition-state"
      >
        <span class="tag" :class="{ lamp: petition.state === 'open' }">{{ t(STATES[petition.state]) }}</span>
        {{ t(describeEnd(petition)) }}
      </p>
      <h1 tabindex="-1" class="petition-title">{{ t(TITLES[petition.kind]) }}</h1>
      <RestoreNote
        v-if="petition.state === 'open'"
        :community="community"
        about="petition"
        :since="petition.opened_at"
      />
      <EnterForm
        v-if="part === 'enter' && details && petition.state === 'open'"
        :petition="petition"
        @outdated="petitionQuery.again()"
      />
      <template v-else>
        <p v-if="details && isStale" class="panel small" role="status">
          {{ t(TEXTS.staleDataNote) }}
          <button type="button" class="quiet" @click="petitionQuery.again()">{{ t(COMMON_TEXTS.again) }}</button>
        </p>
        <a v-if="petition.answering_poll" class="button" :href="`/p/${encodeURIComponent(petition.answering_poll)}`">
          {{ t(TEXTS.answeringPoll) }}
        </a>
        <NextStep v-if="details" :details="details" />
        <p v-if="petition.text" class="card text" lang="zh-CN">{{ petition.text }}</p>
        <TakenDownNote :mark="petition.taken_down" />
        <section class="card petition-progress"><PetitionProgress :petition="petition" /></section>
        <InitiatorPart v-if="details" :details="details" @outdated="petitionQuery.again()" />
        <template v-else>
          <ReadersNote />
          <p class="small">
            {{ t(TEXTS.noVote) }}
            <template v-if="petition.state === 'open'">
              {{ t(TEXTS.mayWithdraw) }}
              {{ t(TEXTS.trustInitiator) }}
            </template>
          </p>
          <p v-if="!hasSms()" class="card">
            {{ t(petition.state === 'open' ? TEXTS.askInitiator : TEXTS.askSupervisor) }}
          </p>
          <a v-else class="button" :href="`${link}/own`">
            {{ t(petition.state === 'open' ? TEXTS.viewOrWithdraw : TEXTS.viewMySignature) }}
          </a>
          <p><a class="quiet" :href="linkTo('petitions', 'mine')">{{ t(TEXTS.amInitiator) }}</a></p>
          <div v-if="hasSms() && petition.state === 'open'" class="foot">
            <a v-if="mySignature.value?.signed" class="button" :href="`${link}/own`">{{ t(TEXTS.seeSigned) }}</a>
            <a v-else class="button main" :href="`${link}/sign`">{{ t(TEXTS.signPetition) }}</a>
          </div>
        </template>
      </template>
    </template>
  </AskedPart>
</template>
