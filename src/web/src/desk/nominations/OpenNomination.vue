<script setup lang="ts">
/** A nomination with its personal data: the form at the left, what is to be done with it at the right. */
import { computed } from 'vue';
import type { Said } from '../../audit/said.ts';
import { ask } from '../../base/asked.ts';
import { groupedSerial } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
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
import { seen, type Nomination } from './nominations.ts';
import ReviewPart from './ReviewPart.vue';
import { FORM_OBSTACLES, FORM_STATES } from './unchecked.ts';
import { ORIGINS, standingOf, T } from './words.ts';

const place = defineProps<{
  community: string;
  poll: string;
  nomination: string;
  /** What the reader can go on with. */
  next: Nomination | undefined;
}>();
const emit = defineEmits<{ changed: [] }>();
const names = ask(() => staffNames(place.community));
const path = { community: place.community, poll: place.poll, nomination: place.nomination };
const here = usePlace();
const works = computed(() => isInGroup(here.community.value));
const isChair = computed(() => rolesIn(here.community.value).includes('chair'));
const state = computed(() => here.poll.value?.state ?? '');
/** Reviews and forms change until the meeting is announced. */
const changes = computed(() => state.value === 'nominating' || state.value === 'candidates_published');
const takesForms = computed<boolean>(() => changes.value || state.value === 'roll_published');

const asked = ask(async () => {
  const own = await readVersion(
    api.POST('/api/v1/communities/{community}/polls/{poll}/nominations/{nomination}/look', { params: { path } }),
  );
  const { nominee, nomination } = own.value;
  if (nominee) {
    const me = session.me?.id ?? '';
    const isReviewed = nominee.reviews.some(({ by }) => by === me);
    seen.set(nomination.id, { name: nominee.form.name, doneIn: isReviewed ? nomination.version : 0 });
  }
  return own;
});
const obstacle = computed<Said | undefined>(() => {
  const formState = asked.value?.value.form_state;
  return formState && FORM_OBSTACLES[formState];
});

async function changed(): Promise<void> {
  await asked.again();
  emit('changed');
}
</script>

<template>
  <AskedPart v-slot="{ value: { value, version } }" :asked="asked">
    <h1>
      <span lang="zh-CN">{{ value.nominee?.form.name ?? value.nomination.number }}</span>{{ ' '
      }}<span class="tag">{{
        say(value.form_state ? FORM_STATES[value.form_state] : standingOf(value.nomination))
      }}</span>
    </h1>
    <p class="soft">{{ groupedSerial(value.nomination.number) }} · {{ say(ORIGINS[value.nomination.origin]) }}</p>
    <DoubtPart
      v-if="value.doubt && value.nominee"
      :path="path"
      :version="version"
      :nominee="value.nominee"
      :doubt="value.doubt"
      :poll-state="state"
      :is-chair="isChair"
      @done="changed"
    />
    <p v-if="value.nominee?.removal" class="panel">{{ say(REMOVALS[value.nominee.removal]) }}</p>
    <p v-if="value.nominee?.dismissal" class="panel">{{ say(T.dismissed) }}{{ value.nominee.dismissal }}</p>
    <p v-if="value.nominee?.withdrawal_seen_by && value.nomination.standing !== 'withdrawn'" class="panel warn">{{
      say(T.withdrawalWaits)
    }}</p>
    <p v-if="!value.nominee" class="panel">{{ say(T.erased) }}</p>
    <div v-else class="grid halves">
      <div>
        <FormSheet :community="community" :poll="poll" :looked="value" :nominee="value.nominee" />
      </div>
      <div>
        <ConsentPart
          v-if="value.nomination.standing === 'awaits_consent'"
          :path="path"
          :version="version"
          :nominee="value.nominee"
          :works="works && takesForms"
          @done="changed"
        />
        <p v-else-if="obstacle" class="panel warn">{{ say(obstacle) }}</p>
        <template v-else>
          <IdentityPart :number="value.nomination.number" :nominee="value.nominee" :names="names.value" />
          <p v-if="state === 'roll_published'" class="card">{{ say(T.reviewLater) }}</p>
          <ReviewPart
            v-else
            :path="path"
            :version="version"
            :looked="value"
            :nominee="value.nominee"
            :names="names.value"
            :works="works && changes"
            :next="next"
            @done="changed"
          />
        </template>
        <DismissPart
          v-if="works && takesForms && value.form_state && !value.nominee.dismissal"
          :path="path"
          :version="version"
          @done="changed"
        />
        <ChangePart
          v-if="works && !value.form_state"
          :path="path"
          :version="version"
          :looked="value"
          :nominee="value.nominee"
          :state="state"
          :is-chair="isChair"
          @done="changed"
        />
      </div>
    </div>
  </AskedPart>
</template>
