<script setup lang="ts">
/** Shows one nomination or form, with its public and private details and what the user can do about it. */
import { Eye, Lock } from 'lucide';
import { computed } from 'vue';
import { groupedSerial } from '../../base/figures.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery } from '../../base/query.ts';
import { t, type Bilingual } from '../../i18n/index.ts';
import { staffNames } from '../roll/staff.ts';
import { session } from '../session.ts';
import ConsentPart from './ConsentPart.vue';
import DoubtPart from './DoubtPart.vue';
import IdCheckForm from './IdCheckForm.vue';
import IdentityPart from './IdentityPart.vue';
import MoreMenu from './MoreMenu.vue';
import type { Election, OpenNomination } from './nominations.ts';
import PrivateFacts from './PrivateFacts.vue';
import { toCandidate } from './public-card.ts';
import PublicCard from './PublicCard.vue';
import RemarkList from './RemarkList.vue';
import { openNomination, type NominationPath } from './requests.ts';
import { findReviewState, type ReviewState } from './review-state.ts';
import ReviewForm from './ReviewForm.vue';
import ReviewStatus from './ReviewStatus.vue';
import { FORM_STATES } from './unchecked.ts';
import { askIfQualified, formatNominationStatus, TEXTS } from './words.ts';

const { path, election, isReviewer, isChair, advance } = defineProps<{
  path: NominationPath;
  election: Election;
  isReviewer: boolean;
  isChair: boolean;
  /** The ID of the next nomination that waits for the user. */
  next: string | undefined;
  /** Opens the next nomination, and returns whether there was one. */
  advance: () => Promise<boolean>;
  /** Opens a nomination again after its review was undone. */
  returnTo: (id: string) => Promise<void>;
}>();
const emit = defineEmits<{ changed: [] }>();

const names = useQuery(() => staffNames(path.community));
const nominationQuery = useQuery(() => openNomination(path));

const opened = computed<OpenNomination | undefined>(() => {
  const { value: details, version = '' } = nominationQuery.value ?? {};
  if (!details?.nominee) return undefined;

  return { path, version, details, nominee: details.nominee, poll: election.poll, names: names.value, isChair, reload };
});

const state = computed<ReviewState | undefined>(() => {
  const details = nominationQuery.value?.value;
  return details && findReviewState(details, election, isReviewer ? session.me?.id : undefined);
});

const status = computed<Bilingual | undefined>(() => {
  const details = nominationQuery.value?.value;
  if (!details || (state.value === 'mine' && details.form_state !== 'dismissed')) return undefined;
  return details.form_state ? FORM_STATES[details.form_state] : formatNominationStatus(details.nomination);
});

async function reload(): Promise<void> {
  await nominationQuery.again();
  emit('changed');
}

async function finishReview(): Promise<void> {
  const hasMovedOn = await advance();
  if (!hasMovedOn) await nominationQuery.again();
}
</script>

<template>
  <section class="card review-card">
    <AskedPart v-slot="{ value: { value: details } }" :asked="nominationQuery">
      <header>
        <h2>
          <template v-if="details.nominee && !status">{{ t(askIfQualified(details.nominee.form.name)) }}</template>
          <span v-else lang="zh-CN">{{ details.nominee?.form.name }}</span>
          {{ ' ' }}
          <span v-if="status" class="tag" :class="{ good: details.nomination.standing === 'accepted' }">
            {{ t(status) }}
          </span>
        </h2>
        <span class="soft grow keep">{{ groupedSerial(details.nomination.number) }}</span>
        <MoreMenu v-if="isReviewer && opened" v-bind="opened" />
      </header>

      <p v-if="!opened" class="panel">{{ t(TEXTS.erased) }}</p>
      <template v-else-if="state">
        <DoubtPart v-bind="opened" />
        <RemarkList v-bind="opened" />
        <ConsentPart v-if="state === 'awaits_consent'" v-bind="opened" :is-reviewer="isReviewer" @done="reload" />

        <div class="review-sides">
          <div class="public-side">
            <h3><AppIcon :icon="Eye" /> {{ t(TEXTS.publicPart) }}</h3>
            <PublicCard :candidate="toCandidate(path, details, opened.nominee.form)" />
          </div>
          <div>
            <h3><AppIcon :icon="Lock" /> {{ t(TEXTS.privatePart) }}</h3>
            <IdentityPart v-if="state !== 'awaits_consent' && state !== 'blocked'" v-bind="opened" />
            <PrivateFacts :nominee="opened.nominee" />
          </div>
        </div>

        <ReviewForm
          v-if="state === 'mine'"
          v-bind="opened"
          :has-next="next !== undefined"
          :finish="finishReview"
          :return-to="returnTo"
        />
        <IdCheckForm v-else-if="state === 'id_check'" v-bind="opened" />
        <ReviewStatus v-else v-bind="opened" :state="state" :next="next" />
      </template>
    </AskedPart>
  </section>
</template>
