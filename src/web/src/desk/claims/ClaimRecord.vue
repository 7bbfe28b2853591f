<script setup lang="ts">
/** What became of a registration, with the second review and the way to undo an approval. */
import { computed, ref } from 'vue';
import { describeCheckState } from '../../base/identity/check/state.ts';
import { t } from '../../i18n/index.ts';
import { moment } from '../calendar.ts';
import { METHODS } from '../checks/words.ts';
import SecondReview from '../owner-changes/SecondReview.vue';
import { useCommunity } from '../parts/place.ts';
import type { Details } from './claims.ts';
import { listRejections } from './decisions.ts';
import UndoDialog from './UndoDialog.vue';
import { DECISION_TEXTS, STATES, TEXTS } from './words.ts';

const { details } = defineProps<{
  details: Details;
  /** The claim's version, for `If-Match`. */
  version: string;
}>();
const emit = defineEmits<{ changed: [] }>();

const { community, isEditor: mayChangeRoll } = useCommunity();

const reason = computed(() => listRejections(details).find(({ value }) => value === details.claim.reason)?.name);
/** A rejected registration stays confirmed if it has changed the roll. */
const state = computed(() => (details.claim.reason ? 'rejected' : details.claim.state));
const isWaiting = computed<boolean>(() => details.enrolment?.stage === 'needs_live_check');
const canUndo = computed<boolean>(() => {
  const { enrolment, can_undo: hasChangedRoll } = details;
  if (hasChangedRoll && mayChangeRoll.value) return true;
  // A photo cannot be approved again once the flat has a new owner.
  const isOutdated = enrolment?.stage === 'in_review' && state.value === 'confirmed' && !details.is_name_on_roll;
  return isOutdated || enrolment?.stage === 'enrolled' || (isWaiting.value && !enrolment?.live_barred);
});

const isUndoing = ref(false);
function finishUndoing(): void {
  isUndoing.value = false;
  emit('changed');
}
</script>

<template>
  <div>
    <p v-if="!isWaiting">
      <strong>
        {{ t(details.enrolment?.stage === 'needs_photo' ? TEXTS.needsPhoto : STATES[state]) }}
      </strong>
      <template v-if="reason"> · {{ t(reason) }}</template>
      <small v-if="state === details.claim.state && details.claim.decided_at">
        {{ ' ' }}{{ t(moment(details.claim.decided_at)) }}
      </small>
    </p>
    <p v-if="details.claim.state === 'open' && !details.enrolment">{{ t(DECISION_TEXTS.onlyTeam) }}</p>
    <p v-if="details.claimant?.answer">
      {{ t(TEXTS.answered) }}
      <span class="text" lang="zh-CN">{{ details.claimant.answer }}</span>
    </p>
    <ul v-if="!isWaiting && details.enrolment?.checks.length" class="lines">
      <li v-for="check in details.enrolment.checks" :key="check.id">
        {{ check.witness }} · {{ t(METHODS[check.method]) }} · {{ t(describeCheckState(check)) }}
      </li>
    </ul>

    <SecondReview
      v-if="details.second_review"
      :subject="{ claim: details.claim.id }"
      :review="details.second_review"
      @reviewed="$emit('changed')"
    />
    <button v-if="canUndo" type="button" class="quiet" @click="isUndoing = true">{{ t(DECISION_TEXTS.undo) }}</button>
    <UndoDialog
      v-if="isUndoing"
      :community="community"
      :details="details"
      :version="version"
      :reverts-roll="details.can_undo === true && mayChangeRoll"
      @close="isUndoing = false"
      @done="finishUndoing"
    />
  </div>
</template>
