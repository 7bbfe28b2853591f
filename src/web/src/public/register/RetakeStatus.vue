<script setup lang="ts">
/** A registration that staff have returned, or that still lacked its photo when photos closed. */
import { Camera, IdCard, MessageSquare, PenLine, SquarePen, Sun, TriangleAlert, Video } from 'lucide';
import { computed } from 'vue';
import { moment, short } from '../../base/figures.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import GoRow from '../../base/parts/GoRow.vue';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { REASONS } from '../claims/words.ts';
import FocusedHeading from '../parts/FocusedHeading.vue';
import { linkTo } from '../place.ts';
import CameraButton from './CameraButton.vue';
import OwnerLine from './OwnerLine.vue';
import ProofPart from './ProofPart.vue';
import type { Enrolment, Registration, Registry } from './registry.ts';
import { groupCode, TEXTS as SHARED_TEXTS } from './words.ts';

const { registry, registration } = defineProps<{ registry: Registry; registration: Registration }>();
defineEmits<{ way: [Enrolment['way']]; retake: [photo?: Blob]; restart: [] }>();

const TEXTS = {
  retake: bilingual('请重拍一张', 'Please take another photo'),
  checkDetails: bilingual('房号和姓名填对了吗？', 'Are your flat and name right?'),
  rejected: bilingual('登记没有通过', 'Registration not approved'),
  closed: bilingual('现在不收照片了', 'Photos are no longer accepted'),
  light: bilingual('放在亮的地方，拿近一点', 'Use good light, and move closer'),
  original: bilingual('要拍身份证原件', 'Use your original ID card'),
  object: bilingual('退得不对，提出异议', 'Object to this decision'),
  wrongDetails: bilingual('房号或姓名填错了，重新登记', 'Wrong flat or name? Register again'),
  correct: bilingual('改房号或姓名，重新登记', 'Correct my flat or name'),
  wrongPhoto: bilingual('证件或纸条拍错了，重拍', 'Wrong ID or note? Retake the photo'),
};
/** The general texts for these reasons are about a deed. */
const PHOTO_REASONS: typeof REASONS = {
  unreadable: bilingual('照片看不清', 'The photo is not legible'),
  not_proven: bilingual('证件或证明不合要求', 'The ID or proof was not accepted'),
  other_holder: bilingual('房号、姓名或证件对不上', 'The flat, name or ID does not match'),
};
const describeNote = (code: string): Bilingual => bilingual(`还用原来那张纸条：${code}`, `Use the same note: ${code}`);

const claim = computed(() => registration.claim);
const isUnreadable = computed(() => claim.value.reason === 'unreadable');
/** The likeliest cause of these is a typing error, which only a new registration corrects. */
const isMistyped = computed(() => ['other_holder', 'unit_unknown'].includes(claim.value.reason ?? ''));
/** Neither a new photo nor a live check can mend these. */
const isFinal = computed(() => ['unit_unknown', 'repeated', 'nothing_to_change'].includes(claim.value.reason ?? ''));
const code = computed(() => (isFinal.value ? undefined : registration.enrolment.own?.code));
const reason = computed(() => claim.value.reason && (PHOTO_REASONS[claim.value.reason] ?? REASONS[claim.value.reason]));
const canRetake = computed(
  () => registry.offer.takes_photos && registration.enrolment.has_photo && Boolean(code.value),
);
/** The main button's action. The others that could help are listed above it. */
const remedy = computed(() => {
  if (isMistyped.value || !code.value) return 'restart';
  return canRetake.value ? 'retake' : 'live';
});
const heading = computed(() => {
  if (isMistyped.value) return TEXTS.checkDetails;
  if (remedy.value === 'retake') return TEXTS.retake;
  return registration.enrolment.stage === 'rejected' ? TEXTS.rejected : TEXTS.closed;
});
/** An owner without a slip must not lose that choice. */
const liveWay = computed(() => (registration.enrolment.way === 'no_slip' ? 'no_slip' : 'live'));
</script>

<template>
  <div>
    <div class="sent-mark lamp"><AppIcon :icon="remedy === 'retake' ? Camera : TriangleAlert" /></div>
    <FocusedHeading class="centre">{{ t(heading) }}</FocusedHeading>
    <OwnerLine class="centre" :registration="registration" />
    <p v-if="reason" class="note warn">
      <AppIcon :icon="TriangleAlert" />
      <span>
        <b>{{ t(reason) }}</b>
        <template v-if="claim.answer">
          <br />
          <span class="text" lang="zh-CN">{{ claim.answer }}</span>
        </template>
        <template v-if="claim.state === 'rejected' && claim.decided_at">
          <br />{{ t(short(moment(claim.decided_at))) }}
        </template>
      </span>
    </p>
    <ul v-if="remedy === 'retake' && code" class="register-tips">
      <li>
        <AppIcon :icon="isUnreadable ? Sun : IdCard" />{{ t(isUnreadable ? TEXTS.light : TEXTS.original) }}
      </li>
      <li>
        <AppIcon :icon="PenLine" />{{ t(describeNote(groupCode(code).replace(' ', '\u00a0'))) }}
      </li>
    </ul>
    <ProofPart v-if="reason && code && !isUnreadable" :registry="registry" :registration="registration" />
    <div v-if="reason" class="register-others">
      <GoRow
        v-if="canRetake && remedy !== 'retake'"
        :icon="Camera"
        :label="TEXTS.wrongPhoto"
        @click="$emit('retake')"
      />
      <GoRow
        v-if="code && remedy !== 'live'"
        :icon="Video"
        :label="SHARED_TEXTS.toLive"
        @click="$emit('way', liveWay)"
      />
      <GoRow v-if="remedy !== 'restart'" :icon="SquarePen" :label="TEXTS.wrongDetails" @click="$emit('restart')" />
      <GoRow
        v-if="registry.poll"
        :icon="MessageSquare"
        :label="TEXTS.object"
        :href="`/p/${registry.poll.id}${linkTo('objections', 'roll')}`"
      />
    </div>
    <slot />
    <div class="foot">
      <CameraButton
        v-if="remedy === 'retake'"
        :registration="registration"
        :label="SHARED_TEXTS.retake"
        is-main
        @taken="$emit('retake', $event)"
      />
      <button v-else-if="remedy === 'live'" type="button" class="button main" @click="$emit('way', liveWay)">
        {{ t(SHARED_TEXTS.toLive) }}
      </button>
      <button v-else type="button" class="button main" @click="$emit('restart')">
        {{ t(isMistyped ? TEXTS.correct : SHARED_TEXTS.again) }}
      </button>
    </div>
  </div>
</template>
