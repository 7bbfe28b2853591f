<script setup lang="ts">
/** The receipt of a registration that is in the queue or has been approved, and how its owner will vote. */
import { Check, PenLine } from 'lucide';
import { computed } from 'vue';
import { day, moment, short } from '../../base/figures.ts';
import { findHindrance } from '../../base/identity/check/state.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import TourOnward from '../../base/parts/TourOnward.vue';
import { service } from '../../base/service.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { LEFT_OUT, SECOND_REVIEWS } from '../claims/words.ts';
import FocusedHeading from '../parts/FocusedHeading.vue';
import { linkToKept } from '../parts/kept.ts';
import SaveReceipt from '../steps/SaveReceipt.vue';
import BallotButton from './BallotButton.vue';
import OwnerLine from './OwnerLine.vue';
import { findReceipt, needsNoSlip, type Enrolment, type Registration, type Registry } from './registry.ts';
import { cameFromBallot } from './view.ts';
import { describeHowToVote, TEXTS as SHARED_TEXTS } from './words.ts';

const { registry, registration } = defineProps<{ registry: Registry; registration: Registration }>();
defineEmits<{ way: [Enrolment['way']] }>();

const TEXTS = {
  received: bilingual('登记收到了', 'Registration received'),
  approved: bilingual('登记通过了', 'Registration approved'),
  title: bilingual('业主登记回执', 'Registration receipt'),
  review: bilingual('工作人员核对', 'Staff check your photo'),
  comeBack: bilingual('明天再打开这个链接，看结果。', 'Open this link again tomorrow for the result.'),
  useWeChat: bilingual('请还用这部手机上的微信扫。', 'Use WeChat on this phone again.'),
  useBrowser: bilingual(
    '请用相机扫，在这个浏览器里打开，不要用微信。',
    'Scan it with your camera and open it in this browser, not in WeChat.',
  ),
  keepNote: bilingual('手写的纸条请留好，回执请保存。', 'Keep your handwritten note, and save this receipt.'),
  whyKeep: bilingual('换手机两样都要用，别给人看。', 'You need both to change phones. Do not show them to anyone.'),
  notUsed: bilingual(
    '这次投票不能凭这份登记用手机投。怎样投票，请看会议公告。',
    'This registration does not let you vote by phone in the current poll. See the meeting notice for how to vote.',
  ),
  toBallot: bilingual('继续投票', 'Continue voting'),
  reviewInTour: bilingual('换成核对人，去核对', 'Review it as a staff member'),
  continueTour: bilingual('继续试用', 'Continue the tour'),
};
const describeApproval = (witnesses: readonly string[], { zh, en }: Bilingual): Bilingual =>
  bilingual(`${witnesses.join('、')}，${zh}核对`, `Checked by ${witnesses.join(' and ')} on ${en}`);

const { poll, offer } = registry;
const isOpen = poll?.state === 'open';
const receipt = findReceipt(registry, registration);
// WeChat and the system's browser do not share cookies.
const sameApp = navigator.userAgent.includes('MicroMessenger') ? TEXTS.useWeChat : TEXTS.useBrowser;

const isApproved = computed(() => registration.enrolment.stage === 'enrolled');
const needsSlip = computed(() => !needsNoSlip(registry, registration));
const checks = computed(() => registration.enrolment.own?.checks.filter(({ state }) => state === 'valid') ?? []);
const approval = computed(() => {
  const [newest] = checks.value;
  const witnesses = new Set(checks.value.map(({ witness }) => witness));
  return isApproved.value && newest ? describeApproval([...witnesses], short(day(newest.checked_at))) : undefined;
});

/** Why an approval does not let the owner vote in the current poll. */
const hindrance = computed((): Bilingual | undefined => {
  const { left_out: isLeftOut, second_review: review } = registration.claim;
  if (poll && !offer.opens_ballot) return TEXTS.notUsed;
  if (!isApproved.value) return undefined;
  if (checks.value.every(findHindrance)) return findHindrance(checks.value[0]);
  if (isLeftOut) return LEFT_OUT;
  return review && review !== 'approved' ? SECOND_REVIEWS[review] : undefined;
});
const canVoteNow = computed(() => isOpen && isApproved.value && !hindrance.value);
const leadsToBallot = computed(() => poll && canVoteNow.value && (!needsSlip.value || cameFromBallot(poll.id)));
/** The reminder comes with the button that saves the receipt. */
const remindsToSave = computed(() => receipt && registration.enrolment.has_photo && !leadsToBallot.value);
</script>

<template>
  <div>
    <div class="sent-mark solid"><AppIcon :icon="Check" /></div>
    <FocusedHeading :key="String(isApproved)" class="centre">
      {{ t(isApproved ? TEXTS.approved : TEXTS.received) }}
    </FocusedHeading>
    <OwnerLine class="centre" :registration="registration" />
    <p class="sent-ticket">
      <span class="small">
        {{ t(short(moment(registration.claim.created_at))) }} · {{ t(SHARED_TEXTS.receiptNumber) }}
      </span>
      <strong>{{ registration.number }}</strong>
    </p>
    <p v-if="hindrance" class="panel warn small" role="alert">{{ t(hindrance) }}</p>
    <ol class="sent-trail">
      <li v-if="approval" class="is-done"><b>{{ t(approval) }}</b></li>
      <li v-else>
        <b>{{ t(TEXTS.review) }}</b>
        <p>{{ t(TEXTS.comeBack) }}</p>
      </li>
      <li v-if="!hindrance && (needsSlip || !isOpen)">
        <b>{{ t(describeHowToVote(poll, needsSlip)) }}</b>
        <p v-if="isApproved && needsSlip">{{ t(sameApp) }}</p>
        <button v-if="needsSlip && offer.gives_links" type="button" class="quiet" @click="$emit('way', 'no_slip')">
          {{ t(SHARED_TEXTS.noSlip) }}
        </button>
      </li>
    </ol>
    <p v-if="remindsToSave" class="note warn">
      <AppIcon :icon="PenLine" />
      <span>
        <b>{{ t(TEXTS.keepNote) }}</b>
        <br />{{ t(TEXTS.whyKeep) }}
      </span>
    </p>
    <slot />
    <TourOnward v-if="service.isTour" :label="isApproved ? TEXTS.continueTour : TEXTS.reviewInTour" />
    <div v-else-if="poll && leadsToBallot" class="foot">
      <a v-if="needsSlip" class="button main" :href="`/v/${poll.id}`">{{ t(TEXTS.toBallot) }}</a>
      <BallotButton v-else :poll="poll.id" :registration="registration" />
    </div>
    <SaveReceipt
      v-else-if="receipt"
      :title="TEXTS.title"
      :sent="{ number: registration.number, name: registration.name, getsSms: false }"
      :link="linkToKept(receipt)"
    />
  </div>
</template>
