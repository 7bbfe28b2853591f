<script setup lang="ts">
/** Uploads the photo of a new nomination, and then shows its receipt. */
import { computed } from 'vue';
import { useHead } from '../../base/frame.ts';
import HelperPart from '../../base/HelperPart.vue';
import TourOnward from '../../base/parts/TourOnward.vue';
import { sendsNotices, service } from '../../base/service.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { linkToKept, type Kept } from '../parts/kept.ts';
import ReceiptCode from '../parts/ReceiptCode.vue';
import { linkTo } from '../place.ts';
import type { Poll } from '../poll.ts';
import PhotoUpload from '../steps/PhotoUpload.vue';
import ReceiptTicket from '../steps/ReceiptTicket.vue';
import SaveReceipt from '../steps/SaveReceipt.vue';
import type { SentForm } from '../steps/sent.ts';
import { STEP_TEXTS } from '../steps/words.ts';
import { describeProgress, type Progress, type Status } from './progress.ts';
import { uploadPortrait } from './requests.ts';
import { W as NOMINATION_TEXTS } from './words.ts';

const { poll, kept, sent, status } = defineProps<{
  poll: Poll;
  kept: Kept;
  sent: SentForm;
  /** Unset until the nomination has been loaded. The receipt must also appear without a signal. */
  status: Status | undefined;
}>();
const emit = defineEmits<{ change: [SentForm] }>();

const TEXTS = {
  heading: bilingual('报名收到了', 'Nomination received'),
  headingWithoutCode: bilingual('表收到了，还要见个面', 'Form received. Next, show your ID'),
  title: bilingual('报名回执', 'Nomination receipt'),
  review: bilingual('两位工作人员审查', 'Two reviewers check your form'),
  switchRole: bilingual('换成筹备组，去审查', 'Review it as the chair'),
  publish: bilingual('通过后，公布候选人', 'If accepted, you are a candidate'),
};
const NEW_FORM: Status = { standing: 'in_review', is_unchecked_form: true, id_checks_needed: 2 };

const idCheck = computed<Progress | undefined>(() =>
  sent.getsSms ? undefined : describeProgress(status ?? NEW_FORM, poll),
);
const link = computed<string>(() =>
  sent.getsSms ? location.origin + location.pathname + linkTo('nominate') : linkToKept(kept),
);
const upload = (photo: Blob): Promise<unknown> => uploadPortrait(kept, photo);

useHead(() => ({ title: TEXTS.title, isEnd: true }));
</script>

<template>
  <PhotoUpload v-if="sent.unsentPhotos" :sent="sent" :upload="upload" @change="emit('change', $event)" />
  <template v-else>
    <ReceiptTicket :heading="idCheck ? TEXTS.headingWithoutCode : TEXTS.heading" :sent="sent" />
    <ol class="sent-trail">
      <li v-if="idCheck">
        <b>{{ t(idCheck.heading) }}</b>
        <p v-if="idCheck.advice">{{ t(idCheck.advice) }}</p>
      </li>
      <li v-else>
        <b>{{ t(TEXTS.review) }}</b>
        <p>{{ t(sendsNotices() ? STEP_TEXTS.toldBySms : NOMINATION_TEXTS.later) }}</p>
      </li>
      <li><b>{{ t(TEXTS.publish) }}</b></li>
    </ol>
    <template v-if="idCheck">
      <HelperPart :poll="poll" />
      <div class="form-receipt"><ReceiptCode :scope="poll.id" :kept="kept" /></div>
    </template>
    <p class="pair">
      <button type="button" class="quiet" @click="emit('change', { ...sent, showsReceipt: false })">
        {{ t(NOMINATION_TEXTS.manage) }}
      </button>
      <a class="quiet" href="#/">{{ t(STEP_TEXTS.home) }}</a>
    </p>
    <TourOnward v-if="service.isTour" :label="TEXTS.switchRole" />
    <SaveReceipt v-else :title="TEXTS.title" :sent="sent" :link="link" />
  </template>
</template>
