<script setup lang="ts">
/** Lets two people confirm, or correct, when a ballot box was sealed and how many envelopes it held. */
import { computed, reactive, ref } from 'vue';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import { toChoices } from '../../base/parts/choices.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { api } from '../client.ts';
import MinuteField from '../parts/MinuteField.vue';
import { closeOf } from '../timeline/dates.ts';
import BoxPiles from './BoxPiles.vue';
import { readCount } from './tally.ts';
import { describeSeal, SEALS } from './words.ts';

const { poll, box } = defineProps<{
  poll: Schema<'Poll'>;
  /** Omitted for a box that was not named when the ballots were printed. */
  box?: Schema<'BallotBox'>;
}>();
const emit = defineEmits<{ changed: [] }>();

type Statement = Pick<Schema<'BoxStatement'>, 'sealed_at' | 'envelopes' | 'late' | 'no_late_ballots' | 'reason'>;

/** A box that is sealed this late cannot count. */
const SEALING_LIMIT_MS = 3_600_000;

const closesAt = closeOf(poll) ?? '';
const fields = reactive({ name: box?.box ?? '', sealedAt: closesAt, envelopes: '', reason: '' });
const isCorrecting = ref(false);
const latest = computed(() => box?.proposal ?? box?.seal);
const delay = computed(() => Date.parse(fields.sealedAt) - Date.parse(closesAt));
const canVouch = computed(() => delay.value > 0 && delay.value < SEALING_LIMIT_MS);
const lateBallots = ref<'none' | 'possible' | ''>('');
const count = computed(() => readCount(fields.envelopes));
const [confirm, { sending, problem, wrong }] = useAction(
  async ({ sealed_at, envelopes, late, no_late_ballots = false, reason }: Statement) => {
    await api.POST('/api/v1/communities/{community}/polls/{poll}/papers/boxes/seals', {
      params: { path: { community: poll.community, poll: poll.id } },
      body: { box: fields.name, sealed_at, envelopes, late, no_late_ballots, ...(reason && { reason }) },
    });

    isCorrecting.value = false;
    emit('changed');
  },
);

async function propose(): Promise<void> {
  if (count.value === undefined) return;

  const isVouched = canVouch.value && lateBallots.value === 'none';
  await confirm({
    sealed_at: fields.sealedAt,
    envelopes: count.value,
    late: delay.value > 0 && !isVouched,
    no_late_ballots: isVouched,
    reason: fields.reason,
  });
}

function toggleCorrection({ sealed_at, envelopes }: Statement): void {
  fields.sealedAt = sealed_at;
  fields.envelopes = String(envelopes);
  isCorrecting.value = !isCorrecting.value;
}
</script>

<template>
  <div class="paper-row ballot-box" role="group" :aria-label="box?.box ?? t(SEALS.further)">
    <div v-if="box" class="side-by-side">
      <h3 lang="zh-CN">{{ box.box }}</h3>
      <template v-if="box.seal">
        <span>{{ t(describeSeal(box.seal)) }}</span>
        <b v-if="box.state === 'scanning'">{{ t(SEALS.remaining(box.scanned, box.seal.envelopes - box.scanned)) }}</b>
        <b v-else-if="!box.proposal" class="is-good">✓ {{ t(SEALS.balanced) }}</b>
      </template>
      <button
        v-if="latest"
        type="button"
        class="small-button"
        :aria-expanded="isCorrecting"
        @click="toggleCorrection(latest)"
      >
        {{ t(SEALS.correct) }}
      </button>
    </div>
    <BoxPiles v-if="box" :box="box" />
    <p v-if="box?.proposal && !isCorrecting" class="panel" :class="{ warn: box.proposal.late }">
      <span lang="zh-CN">{{ box.proposal.tellers.join('、') }}</span> · <b>{{ t(describeSeal(box.proposal)) }}</b>
      <span lang="zh-CN">{{ box.proposal.reason }}</span>
      <span v-if="box.proposal.mine" class="apart">{{ t(SEALS.waiting) }}</span>
      <button v-else type="button" class="button main apart" :disabled="sending" @click="confirm(box.proposal)">
        {{ t(SEALS.confirm) }}
      </button>
    </p>
    <form v-if="isCorrecting || !latest" @submit.prevent="propose">
      <div class="grid halves">
        <TextField v-if="!box" v-model="fields.name" :label="t(SEALS.box)" :most="40" :wrong="wrong['box']" />
        <TextField
          v-model="fields.envelopes"
          :label="t(SEALS.envelopes)"
          inputmode="numeric"
          :wrong="fields.envelopes && count === undefined ? t(SEALS.badNumber) : wrong['envelopes']"
        />
        <MinuteField v-model="fields.sealedAt" :label="t(SEALS.sealed)" :wrong="wrong['sealed_at']" />
        <TextField
          v-if="box?.seal"
          v-model="fields.reason"
          :label="t(SEALS.reason)"
          :hint="t(SEALS.differenceIsPublished)"
          :most="100"
          :wrong="wrong['reason']"
        />
      </div>
      <ChoiceField
        v-if="canVouch"
        v-model="lateBallots"
        :label="t(SEALS.lateQuestion)"
        :choices="toChoices({ none: SEALS.noLateBallots, possible: SEALS.maybeLateBallots })"
      />
      <p v-else-if="delay > 0" class="panel warn" role="alert">{{ t(SEALS.lateWarning) }}</p>
      <button type="submit" class="button main" :disabled="sending">{{ t(SEALS.describe) }}</button>
    </form>
    <FormProblem :problem="problem" />
  </div>
</template>
