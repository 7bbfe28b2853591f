<script setup lang="ts">
/** Uploads the photos of a new registration, and then shows its receipt. */
import { computed, watch } from 'vue';
import { fetchJson } from '../../base/api.ts';
import { useHead } from '../../base/frame.ts';
import TourOnward from '../../base/parts/TourOnward.vue';
import { useQuery } from '../../base/query.ts';
import { sendsNotices, service } from '../../base/service.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { linkToKept, withSecret, type Kept } from '../parts/kept.ts';
import ReceiptCode from '../parts/ReceiptCode.vue';
import { linkTo, place } from '../place.ts';
import PhotoUpload from '../steps/PhotoUpload.vue';
import ReceiptTicket from '../steps/ReceiptTicket.vue';
import SaveReceipt from '../steps/SaveReceipt.vue';
import { dropUnsentPhotos, type SentForm } from '../steps/sent.ts';
import { STEP_TEXTS } from '../steps/words.ts';
import { attachFile, toClaimRoute } from './claims.ts';
import { W as CLAIM_TEXTS } from './words.ts';

const { kept, sent } = defineProps<{ community: string; kept: Kept; sent: SentForm }>();
const emit = defineEmits<{ change: [SentForm] }>();

const TEXTS = {
  heading: bilingual('登记收到了', 'Registration received'),
  title: bilingual('业主登记回执', 'Registration receipt'),
  review: bilingual('工作人员核对证明', 'Staff check your proof'),
  roll: bilingual('通过后，写进名册', 'If approved, you are on the roll'),
  manage: bilingual('查看或撤回', 'View or withdraw'),
  nominate: bilingual('去报名参选', 'Nominate yourself'),
  addPhotos: bilingual('补传照片', 'Add photos'),
};

const loadClaim = () => fetchJson(toClaimRoute(kept), { headers: withSecret(kept), fresh: true });
const query = useQuery(loadClaim);
const showStatus = (): void => emit('change', { ...dropUnsentPhotos(sent), showsReceipt: false });

// A receipt that is reopened after the decision would promise a review that is over.
watch(
  () => query.value?.state ?? 'open',
  (state) => state !== 'open' && showStatus(),
);

const upload = (photo: Blob): Promise<unknown> => attachFile(kept, photo);
const countStored = async (): Promise<number> => (await loadClaim()).files.length;

/** Nothing in the demo is secret, so it must not press visitors for their documents. */
const lacksPhotos = computed<boolean>(() => sent.uploadedCount === 0 && !service.demo);
const link = computed<string>(() =>
  sent.getsSms ? location.origin + location.pathname + linkTo(place.value.part, 'find') : linkToKept(kept),
);

useHead(() => ({ title: CLAIM_TEXTS.title, isEnd: true }));
</script>

<template>
  <PhotoUpload
    v-if="sent.unsentPhotos"
    :sent="sent"
    :upload="upload"
    :count-stored="countStored"
    @change="emit('change', $event)"
  />
  <template v-else>
    <ReceiptTicket :heading="TEXTS.heading" :sent="sent" />
    <template v-if="lacksPhotos">
      <p class="panel warn small">{{ t(CLAIM_TEXTS.lacksPhotos) }}</p>
      <button type="button" class="button" @click="showStatus">{{ t(TEXTS.addPhotos) }}</button>
    </template>
    <ol class="sent-trail">
      <li>
        <b>{{ t(TEXTS.review) }}</b>
        <p v-if="sent.getsSms">{{ t(sendsNotices() ? STEP_TEXTS.toldBySms : CLAIM_TEXTS.later) }}</p>
      </li>
      <li><b>{{ t(TEXTS.roll) }}</b></li>
    </ol>
    <div v-if="!sent.getsSms" class="form-receipt"><ReceiptCode :scope="community" :kept="kept" /></div>
    <p class="pair">
      <button type="button" class="quiet" @click="showStatus">{{ t(TEXTS.manage) }}</button>
      <a class="quiet" href="#/">{{ t(STEP_TEXTS.home) }}</a>
    </p>
    <TourOnward v-if="service.isTour" :label="TEXTS.nominate" />
    <SaveReceipt v-else :title="TEXTS.title" :sent="sent" :link="link" />
  </template>
</template>
