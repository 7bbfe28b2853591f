<script setup lang="ts">
/** The nominee's view of a nomination, where they can edit the form or withdraw. */
import { computed, ref } from 'vue';
import { fetchJson } from '../../base/api.ts';
import { groupedSerial, room } from '../../base/figures.ts';
import { useForm } from '../../base/form.ts';
import HelperPart from '../../base/HelperPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import type { Schema } from '../../base/query.ts';
import { hasSms, sendsNotices } from '../../base/service.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { dropSecondTap } from '../../vote/taps.ts';
import { REMOVALS } from '../candidates/dropped.ts';
import FormReceipt from '../parts/FormReceipt.vue';
import { linkTo } from '../place.ts';
import { now, type Poll } from '../poll.ts';
import { reached, takesNominations, takesObjections } from '../states.ts';
import { describeProgress, type Progress } from './progress.ts';
import { REASONS, W as TEXTS } from './words.ts';

const { own, secret, poll, reload, hasReceipt } = defineProps<{
  own: Schema<'OwnNomination'>;
  /** The nomination's secret or the nominee's owner token. */
  secret: string;
  /** False if the owner is remembered but has not entered a code. */
  mayAct: boolean;
  /** Whether `secret` is the nomination's own, and so belongs on a receipt. */
  hasReceipt: boolean;
  poll: Poll;
  reload: () => Promise<void>;
}>();
defineEmits<{ act: []; edit: [] }>();

const CONTEST_REMOVAL = bilingual(
  '如果不对，请再提交一次报名表，会重新审查。',
  'If this is wrong, submit your form again to have it reviewed.',
);
const CONTEST_REJECTION = bilingual(
  '如果不对，请马上找工作人员。候选人公布以后，也可以提异议。',
  'If this is wrong, contact the staff now. You can also object once the candidates are published.',
);
const OBJECT = bilingual('我要提异议', 'Object');
const headers = { 'Yepiao-Secret': secret };
const route = `nominations/${encodeURIComponent(own.number)}` as const;

const { sending, problem, send } = useForm();
const isConfirming = ref(false);
const progress = computed<Progress>(() => describeProgress(own, poll));
const isEditable = computed(() => takesNominations(poll) || poll.state === 'candidates_published');
/** A nomination can be withdrawn until the count, and an unchecked form at any time. */
const canWithdraw = computed(
  () =>
    (own.is_unchecked_form ||
      (hasReceipt && poll.state === 'cancelled') ||
      (reached(poll, 'roll_published') && !reached(poll, 'counted'))) &&
    ['in_review', 'accepted', 'rejected'].includes(own.standing),
);

const withdraw = (): Promise<void> =>
  send(async () => {
    try {
      await fetchJson(`${route}/withdraw`, { method: 'POST', headers });
      isConfirming.value = false;
    } finally {
      // The token may have expired, or an earlier attempt may have succeeded.
      await reload();
    }
  });
</script>

<template>
  <section class="card" aria-labelledby="own">
    <h2 id="own">{{ t(progress.heading) }}</h2>
    <p v-if="progress.advice">{{ t(progress.advice) }}</p>
    <p v-if="own.dismissal && isEditable">{{ t(CONTEST_REMOVAL) }}</p>
    <p v-if="own.removal && own.standing === 'rejected'">
      {{ t(REMOVALS[own.removal]) }}
      {{ isEditable ? t(CONTEST_REMOVAL) : '' }}
    </p>
    <template v-if="own.reasons.length > 0">
      <p>{{ t(TEXTS.reasons) }}</p>
      <ul>
        <li v-for="reason in own.reasons" :key="reason">{{ t(REASONS[reason] ?? bilingual(reason, reason)) }}</li>
      </ul>
      <template v-if="takesObjections(poll, now)">
        <p>{{ t(CONTEST_REJECTION) }}</p>
        <a v-if="poll.candidates" class="button" :href="linkTo('objections', 'candidates')">{{ t(OBJECT) }}</a>
      </template>
    </template>
    <p v-if="poll.state === 'roll_published' && own.standing === 'in_review'" class="small">
      {{ t(TEXTS.notYetOpen) }}
    </p>
    <p v-if="canWithdraw && isEditable && own.form && !own.form.photo">{{ t(TEXTS.photoMissing) }}</p>
    <p v-if="own.stays_on_ballot">{{ t(TEXTS.stays) }}</p>
    <p v-if="own.standing === 'in_review' && own.id_checks_needed === 0" class="small">
      {{ sendsNotices() ? t(TEXTS.toldBySms) : '' }}
      {{ t(TEXTS.later) }}
    </p>
    <p v-if="!hasReceipt" class="small soft">
      {{ t(bilingual('', 'Ref. ')) }}{{ groupedSerial(own.number) }}
    </p>
  </section>

  <FormReceipt
    v-if="hasReceipt && own.form"
    :scope="poll.id"
    :kept="{ number: own.number, secret }"
    :received-at="own.created_at"
  />
  <HelperPart v-if="progress.showsContact" :poll="poll" />

  <p v-if="canWithdraw && !mayAct && !hasSms()" class="card">{{ t(TEXTS.manageByReceipt) }}</p>
  <button v-else-if="canWithdraw && !mayAct" type="button" class="button" @click="$emit('act')">
    {{ t(TEXTS.manage) }}
  </button>
  <template v-else-if="canWithdraw">
    <section v-if="own.form" class="card" aria-labelledby="edit" @click.capture="dropSecondTap">
      <h2 id="edit">{{ t(TEXTS.form) }}</h2>
      <p v-if="own.is_unchecked_form">{{ t(room(own.form.address)) }} {{ own.form.name }}</p>
      <p v-if="own.form.photo" class="is-good"><b>✓ {{ t(TEXTS.photoThere) }}</b></p>
      <button v-if="isEditable" type="button" class="button" @click="$emit('edit')">
        {{ t(TEXTS.edit) }}
      </button>
      <button v-if="!isConfirming" type="button" class="quiet" @click="isConfirming = true">
        {{ t(TEXTS.withdraw) }}
      </button>
      <button v-else type="button" class="button danger" :disabled="sending" @click="withdraw">
        {{ t(TEXTS.withdrawSure) }}
      </button>
    </section>
  </template>
  <FormProblem :problem="problem" />
  <p v-if="own.standing === 'withdrawn'" class="card" role="status">{{ t(TEXTS.withdrawn) }}</p>
</template>
