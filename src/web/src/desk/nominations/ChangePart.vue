<script setup lang="ts">
/** What is rarely needed: another photo, a new review, a withdrawal on paper, a death. */
import { computed, ref } from 'vue';
import { said } from '../../audit/said.ts';
import type { Schema } from '../../base/asked.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import PhotoPick from '../../public/parts/PhotoPick.vue';
import { session } from '../session.ts';
import { tell } from '../told.ts';
import { loadWork } from '../work.ts';
import ChangeProblem from './ChangeProblem.vue';
import EndDialog from './EndDialog.vue';
import type { Looked } from './nominations.ts';
import RemoveButton from './RemoveButton.vue';
import { sendPhoto, type NominationPath } from './requests.ts';
import { T } from './words.ts';

const { path, version, looked, nominee, state, isChair } = defineProps<{
  path: NominationPath;
  version: string;
  looked: Looked;
  nominee: Schema<'Nominee'>;
  /** Of the poll. */
  state: string;
  isChair: boolean;
}>();
const emit = defineEmits<{ done: [] }>();
const { sending, problem, send } = useForm();
const standing = computed(() => looked.nomination.standing);
const changes = computed(() => state === 'nominating' || state === 'candidates_published');
const takesForms = computed<boolean>(() => changes.value || state === 'roll_published');
const photographs = computed(
  () =>
    takesForms.value &&
    !nominee.identified_by_code &&
    !nominee.is_sent_without_code &&
    !['awaits_consent', 'withdrawn'].includes(standing.value),
);
const canRecordDeath = computed(() => isChair && changes.value && !['rejected', 'withdrawn'].includes(standing.value));
const hasDecision = computed(() => nominee.reviews.length > 0 || nominee.removal !== undefined);
const reopens = computed(() => changes.value && hasDecision.value && standing.value !== 'withdrawn');
const withdraws = computed(
  () =>
    (takesForms.value || state === 'announced' || state === 'open') &&
    nominee.withdrawal_seen_by !== session.me?.id &&
    !nominee.identified_by_code &&
    standing.value !== 'withdrawn',
);
const photoFirst = computed(() => photographs.value && !nominee.form.photo && nominee.reviews.length === 0);

const add = (photo: File): Promise<void> =>
  send(async () => {
    await sendPhoto(path, version, photo);
    tell(T.photoTaken);
    emit('done');
  });

const open = ref<'reopen' | 'withdraw'>();
async function ended(): Promise<void> {
  const withdrawal = nominee.is_sent_without_code && !nominee.withdrawal_seen_by ? T.withdrawalWaits : T.withdrawn;
  const words = open.value === 'reopen' ? T.reopened : withdrawal;
  open.value = undefined;
  tell(said(`${nominee.form.name}：${words.zh}`, `${nominee.form.name}: ${words.en}`));
  emit('done');
  await loadWork();
}
</script>

<template>
  <FoldPart
    v-if="photographs || reopens || withdraws || nominee.identified_by_code"
    :open="photoFirst"
    :title="say(T.more)"
  >
    <template v-if="photographs">
      <h3>{{ say(nominee.form.photo ? T.newPhoto : T.addPhoto) }}</h3>
      <p v-if="nominee.reviews.length > 0" class="panel warn">{{ say(T.photoVoids) }}</p>
      <PhotoPick camera="environment" :busy="sending" @picked="add" />
      <ChangeProblem :problem="problem" @stale="$emit('done')" />
    </template>
    <p v-if="nominee.identified_by_code && standing !== 'withdrawn'" class="hint">{{ say(T.onlyNominee) }}</p>
    <div class="actions">
      <button v-if="reopens" type="button" class="button" @click="open = 'reopen'">{{ say(T.reopen) }}</button>
      <button v-if="withdraws" type="button" class="button danger" @click="open = 'withdraw'">{{
        say(T.withdraw)
      }}</button>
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
    v-if="open"
    :path="path"
    :version="version"
    :act="open"
    :state="state"
    :name="nominee.form.name"
    @close="open = undefined"
    @done="ended"
    @stale="$emit('done')"
  />
</template>
