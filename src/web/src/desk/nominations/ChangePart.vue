<script setup lang="ts">
/** Rarely used actions on a nomination: replace the photo, restart the review, or record a withdrawal or death. */
import { computed, ref } from 'vue';
import { useForm } from '../../base/form.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import type { Schema } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import PhotoPick from '../../public/parts/PhotoPick.vue';
import { session } from '../session.ts';
import { tell } from '../told.ts';
import { loadWork } from '../work.ts';
import ChangeProblem from './ChangeProblem.vue';
import EndDialog from './EndDialog.vue';
import type { NominationDetails } from './nominations.ts';
import RemoveButton from './RemoveButton.vue';
import { sendPhoto, type NominationPath } from './requests.ts';
import { TEXTS } from './words.ts';

const { path, version, details, nominee, state, isChair } = defineProps<{
  path: NominationPath;
  version: string;
  details: NominationDetails;
  nominee: Schema<'Nominee'>;
  /** The state of the poll. */
  state: string;
  isChair: boolean;
}>();
const emit = defineEmits<{ done: [] }>();
const { sending, problem, send } = useForm();

const nominationStatus = computed(() => details.nomination.standing);
const isReviewPeriod = computed(() => state === 'nominating' || state === 'candidates_published');
const acceptsForms = computed<boolean>(() => isReviewPeriod.value || state === 'roll_published');
const canChangePhoto = computed(
  () =>
    acceptsForms.value &&
    !nominee.identified_by_code &&
    !nominee.is_sent_without_code &&
    !['awaits_consent', 'withdrawn'].includes(nominationStatus.value),
);
const canRecordDeath = computed(
  () => isChair && isReviewPeriod.value && !['rejected', 'withdrawn'].includes(nominationStatus.value),
);
const hasDecision = computed(() => nominee.reviews.length > 0 || nominee.removal !== undefined);
const canReopen = computed(() => isReviewPeriod.value && hasDecision.value && nominationStatus.value !== 'withdrawn');
const canWithdraw = computed(
  () =>
    (acceptsForms.value || state === 'announced' || state === 'open') &&
    nominee.withdrawal_seen_by !== session.me?.id &&
    !nominee.identified_by_code &&
    nominationStatus.value !== 'withdrawn',
);
const needsPhoto = computed(() => canChangePhoto.value && !nominee.form.photo && nominee.reviews.length === 0);

const uploadPhoto = (photo: File): Promise<void> =>
  send(async () => {
    await sendPhoto(path, version, photo);
    tell(TEXTS.photoTaken);
    emit('done');
  });

const openDialog = ref<'reopen' | 'withdraw'>();
async function onActionDone(): Promise<void> {
  const withdrawal =
    nominee.is_sent_without_code && !nominee.withdrawal_seen_by ? TEXTS.withdrawalWaits : TEXTS.withdrawn;
  const message = openDialog.value === 'reopen' ? TEXTS.reopened : withdrawal;

  openDialog.value = undefined;
  tell(bilingual(`${nominee.form.name}：${message.zh}`, `${nominee.form.name}: ${message.en}`));
  emit('done');
  await loadWork();
}
</script>

<template>
  <FoldPart
    v-if="canChangePhoto || canReopen || canWithdraw || nominee.identified_by_code"
    :open="needsPhoto"
    :title="t(TEXTS.more)"
  >
    <template v-if="canChangePhoto">
      <h3>{{ t(nominee.form.photo ? TEXTS.newPhoto : TEXTS.addPhoto) }}</h3>
      <p v-if="nominee.reviews.length > 0" class="panel warn">{{ t(TEXTS.photoVoids) }}</p>
      <PhotoPick camera="environment" :busy="sending" @picked="uploadPhoto" />
      <ChangeProblem :problem="problem" @stale="$emit('done')" />
    </template>
    <p v-if="nominee.identified_by_code && nominationStatus !== 'withdrawn'" class="hint">{{ t(TEXTS.onlyNominee) }}</p>
    <div class="actions">
      <button v-if="canReopen" type="button" class="button" @click="openDialog = 'reopen'">
        {{ t(TEXTS.reopen) }}
      </button>
      <button v-if="canWithdraw" type="button" class="button danger" @click="openDialog = 'withdraw'">
        {{ t(TEXTS.withdraw) }}
      </button>
      <RemoveButton
        v-if="canRecordDeath"
        :path="path"
        :version="version"
        cause="died"
        :name="nominee.form.name"
        @done="$emit('done')"
      />
    </div>
  </FoldPart>
  <EndDialog
    v-if="openDialog"
    :path="path"
    :version="version"
    :act="openDialog"
    :state="state"
    :name="nominee.form.name"
    @close="openDialog = undefined"
    @done="onActionDone"
    @stale="$emit('done')"
  />
</template>
