<script setup lang="ts">
/** Shows a nomination including its personal data, with the form on the left and the actions on the right. */
import { computed } from 'vue';
import { groupedSerial } from '../../base/figures.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery } from '../../base/query.ts';
import { t, type Bilingual } from '../../i18n/index.ts';
import { REMOVALS } from '../../public/candidates/dropped.ts';
import { api, readVersion } from '../client.ts';
import { staffNames } from '../roll/staff.ts';
import { session } from '../session.ts';
import { isInGroup, rolesIn, usePlace } from '../work.ts';
import ChangePart from './ChangePart.vue';
import ConsentPart from './ConsentPart.vue';
import DismissPart from './DismissPart.vue';
import DoubtPart from './DoubtPart.vue';
import FormSheet from './FormSheet.vue';
import IdentityPart from './IdentityPart.vue';
import './nominations.css';
import { openedNominations, type Nomination } from './nominations.ts';
import ReviewPart from './ReviewPart.vue';
import { FORM_OBSTACLES, FORM_STATES } from './unchecked.ts';
import { formatNominationStatus, ORIGINS, TEXTS } from './words.ts';

const props = defineProps<{
  community: string;
  poll: string;
  nomination: string;
  /** The next nomination for the user to review. */
  next: Nomination | undefined;
}>();
const emit = defineEmits<{ changed: [] }>();
const names = useQuery(() => staffNames(props.community));
const path = { community: props.community, poll: props.poll, nomination: props.nomination };
const context = usePlace();
const canEdit = computed(() => isInGroup(context.community.value));
const isChair = computed(() => rolesIn(context.community.value).includes('chair'));
const state = computed(() => context.poll.value?.state ?? '');
/** Reviews and forms can be changed until the meeting is announced. */
const isReviewPeriod = computed(() => state.value === 'nominating' || state.value === 'candidates_published');
const acceptsForms = computed<boolean>(() => isReviewPeriod.value || state.value === 'roll_published');

const nominationQuery = useQuery(async () => {
  const response = await readVersion(
    api.POST('/api/v1/communities/{community}/polls/{poll}/nominations/{nomination}/look', { params: { path } }),
  );

  const { nominee, nomination } = response.value;
  if (nominee) {
    const accountId = session.me?.id ?? '';
    const isReviewed = nominee.reviews.some(({ by }) => by === accountId);
    openedNominations.set(nomination.id, { name: nominee.form.name, doneIn: isReviewed ? nomination.version : 0 });
  }

  return response;
});

const obstacle = computed<Bilingual | undefined>(() => {
  const formState = nominationQuery.value?.value.form_state;
  return formState && FORM_OBSTACLES[formState];
});

async function reload(): Promise<void> {
  await nominationQuery.again();
  emit('changed');
}
</script>

<template>
  <AskedPart v-slot="{ value: { value, version } }" :asked="nominationQuery">
    <h1>
      <span lang="zh-CN">{{ value.nominee?.form.name ?? value.nomination.number }}</span>
      {{ ' ' }}
      <span class="tag">
        {{ t(value.form_state ? FORM_STATES[value.form_state] : formatNominationStatus(value.nomination)) }}
      </span>
    </h1>
    <p class="soft">{{ groupedSerial(value.nomination.number) }} · {{ t(ORIGINS[value.nomination.origin]) }}</p>
    <DoubtPart
      v-if="value.doubt && value.nominee"
      :path="path"
      :version="version"
      :nominee="value.nominee"
      :doubt="value.doubt"
      :poll-state="state"
      :is-chair="isChair"
      @done="reload"
    />
    <p v-if="value.nominee?.removal" class="panel">{{ t(REMOVALS[value.nominee.removal]) }}</p>
    <p v-if="value.nominee?.dismissal" class="panel">
      {{ t(TEXTS.dismissed) }}{{ value.nominee.dismissal }}
    </p>
    <p v-if="value.nominee?.withdrawal_seen_by && value.nomination.standing !== 'withdrawn'" class="panel warn">
      {{ t(TEXTS.withdrawalWaits) }}
    </p>
    <p v-if="!value.nominee" class="panel">{{ t(TEXTS.erased) }}</p>
    <div v-else class="grid halves">
      <div>
        <FormSheet :community="community" :poll="poll" :details="value" :nominee="value.nominee" />
      </div>
      <div>
        <ConsentPart
          v-if="value.nomination.standing === 'awaits_consent'"
          :path="path"
          :version="version"
          :nominee="value.nominee"
          :can-edit="canEdit && acceptsForms"
          @done="reload"
        />
        <p v-else-if="obstacle" class="panel warn">{{ t(obstacle) }}</p>
        <template v-else>
          <IdentityPart :number="value.nomination.number" :nominee="value.nominee" :names="names.value" />
          <p v-if="state === 'roll_published'" class="card">{{ t(TEXTS.reviewLater) }}</p>
          <ReviewPart
            v-else
            :path="path"
            :version="version"
            :details="value"
            :nominee="value.nominee"
            :names="names.value"
            :can-edit="canEdit && isReviewPeriod"
            :next="next"
            @done="reload"
          />
        </template>
        <DismissPart
          v-if="canEdit && acceptsForms && value.form_state && !value.nominee.dismissal"
          :path="path"
          :version="version"
          @done="reload"
        />
        <ChangePart
          v-if="canEdit && !value.form_state"
          :path="path"
          :version="version"
          :details="value"
          :nominee="value.nominee"
          :state="state"
          :is-chair="isChair"
          @done="reload"
        />
      </div>
    </div>
  </AskedPart>
</template>
