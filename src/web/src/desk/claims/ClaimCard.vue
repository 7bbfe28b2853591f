<script setup lang="ts">
/** The open registration, with whatever the reviewer has to do about it. Opening it is logged. */
import { Lock, Smartphone } from 'lucide';
import { computed, onMounted, ref, useTemplateRef, watch } from 'vue';
import { groupedSerial, room } from '../../base/figures.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery, type Schema } from '../../base/query.ts';
import { t, type Bilingual } from '../../i18n/index.ts';
import { versioned } from '../client.ts';
import { useCommunity } from '../parts/place.ts';
import ClaimFacts from './ClaimFacts.vue';
import ClaimPaper from './ClaimPaper.vue';
import ClaimRecord from './ClaimRecord.vue';
import { findWork, flatOf, type Claim } from './claims.ts';
import DecisionForm from './DecisionForm.vue';
import LiveCheck from './LiveCheck.vue';
import PhotoDecision from './PhotoDecision.vue';
import type { Outcome } from './queue.ts';
import { useShown } from './shown.ts';
import { PHOTO_TEXTS, TEXTS } from './words.ts';

const { claim, isQueued } = defineProps<{
  claim: Claim;
  /** Whether the page's copy of the queue has it waiting for review. */
  isQueued: boolean;
}>();
const emit = defineEmits<{
  decided: [outcome: Outcome];
  /** A colleague or the owner has taken it out of the queue. */
  outdated: [];
  /** It stays open, but its place in the queue may be another. */
  changed: [];
}>();

const { community, isEditor: mayChangeRoll } = useCommunity();

const claimQuery = useQuery(() =>
  versioned.POST('/api/v1/communities/{community}/claims/{claim}/look', {
    params: { path: { community, claim: claim.id } },
  }),
);
const details = computed(() => claimQuery.value?.value);
const work = computed(() => details.value && findWork(details.value));

function reportIfOutdated(): void {
  const { claim: current, enrolment } = details.value ?? {};
  const isInReview = enrolment ? enrolment.stage === 'in_review' : current?.state === 'open';
  if (current && isQueued && !isInReview) emit('outdated');
}
watch(details, reportIfOutdated, { once: true });

const papers = computed<{ file: Schema<'StoredFile'>; name: Bilingual }[]>(() => {
  if (!details.value || work.value === 'live') return [];

  const { photo, earlier_photo: earlier } = details.value.enrolment ?? {};
  // A listed owner's photo is all that she needs.
  const documents = work.value === 'photo' && photo ? [] : details.value.files;
  return [
    ...(photo ? [{ file: photo, name: earlier ? PHOTO_TEXTS.newPhoto : PHOTO_TEXTS.photo }] : []),
    ...(earlier ? [{ file: earlier, name: PHOTO_TEXTS.earlierPhoto }] : []),
    ...documents.map((file, index) => ({ file, name: TEXTS.document(index + 1) })),
  ];
});
const { isSeen, markShown } = useShown(() => details.value && papers.value.map(({ file }) => file.id));

const question = computed<Bilingual>(() => {
  const flat = room(flatOf(claim));
  const name = details.value?.claimant?.name;
  if (!name) return flat;
  return work.value === 'record' ? TEXTS.registrationOf(flat, name) : TEXTS.isOwner(flat, name);
});

const showsRecord = computed<boolean>(() => {
  if (work.value === 'live') return details.value?.claim.state !== 'open';
  return work.value === 'roll' ? !mayChangeRoll.value && !details.value?.enrolment : work.value === 'record';
});
const isRejected = computed<boolean>(() => details.value?.claim.state === 'rejected');

const wasChangedElsewhere = ref(false);
async function reloadAfterConflict(): Promise<void> {
  await claimQuery.again();
  wasChangedElsewhere.value = true;
  reportIfOutdated();
}

async function reloadAfterChange(): Promise<void> {
  await claimQuery.again();
  emit('changed');
}

async function finishLiveCheck(): Promise<void> {
  await claimQuery.again();
  if (details.value?.enrolment?.stage === 'enrolled') emit('decided', 'enrolled');
}

const heading = useTemplateRef<HTMLElement>('heading');
onMounted(() => heading.value?.focus({ preventScroll: true }));

/** In a single column, the page's header would push the decision off the screen, and the queue is below the card. */
const card = useTemplateRef<HTMLElement>('card');
function fillNarrowScreen(): void {
  if (matchMedia('(max-width: 1000px)').matches) card.value?.scrollIntoView();
}
watch(details, fillNarrowScreen, { once: true, flush: 'post' });
</script>

<template>
  <section ref="card" class="card review-card claim-card" :class="work && `for-${work}`">
    <header>
      <h2 ref="heading" tabindex="-1">{{ t(question) }}</h2>
      <span class="soft grow keep">{{ groupedSerial(claim.number) }}</span>
      <small><AppIcon :icon="Lock" /> {{ t(TEXTS.logged) }}</small>
    </header>

    <AskedPart v-slot="{ value: looked }" :asked="claimQuery">
      <p v-if="wasChangedElsewhere && work !== 'record'" class="panel warn" role="alert">{{ t(TEXTS.changed) }}</p>
      <p v-if="looked.value.enrolment?.photo_hidden && work !== 'live'" class="panel">
        <b v-if="work === 'roll'">
          {{ t(PHOTO_TEXTS.leftToColleague) }}{{ ' ' }}
        </b>
        {{ t(looked.value.enrolment.photo_hidden) }}
      </p>
      <p v-if="work === 'roll' && isRejected" class="panel warn">{{ t(PHOTO_TEXTS.wasRejected(undefined)) }}</p>
      <p v-if="work === 'photo' && looked.value.enrolment?.is_repeat" class="note warn">
        <AppIcon :icon="Smartphone" />
        {{ t(looked.value.enrolment.earlier_photo ? PHOTO_TEXTS.comparePhotos : PHOTO_TEXTS.repeat) }}
      </p>
      <ClaimFacts v-if="work !== 'photo'" :community="community" :details="looked.value" :work="work" />

      <div class="claim-sides">
        <div v-if="papers.length > 0" class="claim-papers" :class="{ several: papers.length > 1 }">
          <ClaimPaper
            v-for="{ file, name } in papers"
            :key="file.id"
            :community="community"
            :claim="claim.id"
            :file="file"
            :name="t(name)"
            @shown="markShown(file.id)"
          />
        </div>

        <div v-if="work === 'photo'" class="expected">
          <h3>{{ t(PHOTO_TEXTS.expected) }}</h3>
          <ClaimFacts :community="community" :details="looked.value" :work="work" />
          <p v-if="!looked.value.enrolment?.is_repeat" class="note">
            <AppIcon :icon="Smartphone" />{{ t(PHOTO_TEXTS.onlyPhone) }}
          </p>
        </div>
        <DecisionForm
          v-else-if="work === 'roll' && (mayChangeRoll || looked.value.enrolment)"
          :details="looked.value"
          :version="looked.version"
          :is-seen="isSeen"
          @decided="$emit('decided', $event)"
          @stale="reloadAfterConflict"
        />
        <LiveCheck
          v-else-if="work === 'live' && looked.value.enrolment"
          :community="community"
          :looked="looked"
          :enrolment="looked.value.enrolment"
          :finish="finishLiveCheck"
          @rejected="$emit('decided', 'rejected')"
          @reopened="reloadAfterChange"
          @stale="reloadAfterConflict"
        />
        <!-- An approval that still needs a live check can be undone too. -->
        <ClaimRecord
          v-if="showsRecord"
          :details="looked.value"
          :version="looked.version"
          @changed="reloadAfterChange"
        />
      </div>

      <PhotoDecision
        v-if="work === 'photo'"
        :community="community"
        :looked="looked"
        :is-seen="isSeen"
        @decided="$emit('decided', $event)"
        @stale="reloadAfterConflict"
      />
    </AskedPart>
  </section>
</template>
