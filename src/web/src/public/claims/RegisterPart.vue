<script setup lang="ts">
/** Owner registration (业主登记), where owners report a missing or incorrect roll entry and follow their request. */
import { computed, ref } from 'vue';
import { useHead } from '../../base/frame.ts';
import { useSession } from '../../base/identity/session.ts';
import { hasSms } from '../../base/service.ts';
import { COMMON_TEXTS } from '../../base/words.ts';
import { t } from '../../i18n/index.ts';
import { useKept, type Kept } from '../parts/kept.ts';
import { listReceipts, removeReceipt, saveReceipt } from '../parts/receipts.ts';
import SavedReceipts from '../parts/SavedReceipts.vue';
import { linkTo } from '../place.ts';
import { useSent, type SentForm } from '../steps/sent.ts';
import ClaimForm from './ClaimForm.vue';
import ClaimReceipt from './ClaimReceipt.vue';
import FindClaims from './FindClaims.vue';
import OwnClaim from './OwnClaim.vue';
import './claims.css';
import { W as TEXTS } from './words.ts';

const { community, part, subpath } = defineProps<{
  community: string;
  /** The screen's name in the URL. */
  part: string;
  /** `correct`, `find`, a request's number from My Home, or the number and secret from a saved link. */
  subpath: string;
  /** False in a rehearsal, which has no community page. */
  hasCommunityPage: boolean;
}>();

const isCorrection = subpath === 'correct';
const wantedNumber = /^[0-9A-Z-]{8,9}$/.test(subpath) ? subpath : undefined;
const kept = useKept(isCorrection ? 'correction' : part, subpath);
const sent = useSent(isCorrection ? 'correction' : part);
const isFinding = subpath === 'find' || wantedNumber !== undefined;
/** A request opened with a temporary token. It is not saved in session storage. */
const found = ref<Kept>();
const isOpenedByOwner = ref(false);
const isWaiting = ref(wantedNumber !== undefined);
const opened = computed(() => (isFinding ? found.value : kept.value));
const justSent = computed(() => (!isFinding && sent.value?.number === kept.value?.number ? sent.value : undefined));
/** Without a mobile number, the receipt is the only way back to a request. */
const needsReceipt = computed<boolean>(() => {
  if (isOpenedByOwner.value) return false;
  return isFinding ? !hasSms() : !justSent.value?.getsSms;
});

if (wantedNumber) {
  void useSession(community)
    .findOwner()
    .then((owner) => {
      found.value = owner && { number: wantedNumber, secret: owner.pass };
      isOpenedByOwner.value = owner !== undefined;
      isWaiting.value = false;
    });
}

// Resume an upload whose tab was closed.
if (!isFinding && !kept.value && sent.value?.unsentPhotos) {
  kept.value = listReceipts(community).find(({ number }) => number === sent.value?.number);
}

/** The phone may be borrowed, so it saves the receipt of an owner who gets SMS codes only until the photos are sent. */
const mustSaveReceipt = ({ getsSms, unsentPhotos }: SentForm): boolean => !getsSms || unsentPhotos !== '';

function showReceipt(receipt: Kept, form: SentForm): void {
  if (mustSaveReceipt(form)) saveReceipt(community, receipt);
  sent.value = form;
  kept.value = receipt;
}

function updateReceipt(form: SentForm): void {
  if (kept.value && !mustSaveReceipt(form)) removeReceipt(community, kept.value.secret);
  sent.value = form;
}

function startOver(): void {
  kept.value = undefined;
  if (isFinding) location.replace(linkTo(part));
}

useHead(() => ({ title: TEXTS.title }));
</script>

<template>
  <ClaimReceipt
    v-if="kept && justSent?.showsReceipt"
    :community="community"
    :kept="kept"
    :sent="justSent"
    @change="updateReceipt"
  />
  <OwnClaim
    v-else-if="opened"
    :key="opened.number"
    :kept="opened"
    :receipt-scope="needsReceipt ? community : undefined"
    :find-link="isFinding ? undefined : linkTo(part, 'find')"
    :erase-link="isOpenedByOwner ? linkTo(part, 'find') : undefined"
    @again="startOver"
  />
  <p v-else-if="isWaiting" role="status">{{ t(COMMON_TEXTS.waiting) }}</p>
  <FindClaims v-else-if="isFinding" :community="community" @found="found = $event" />
  <ClaimForm v-else :community="community" :is-correction="isCorrection" @sent="showReceipt">
    <p class="claim-links small">
      <a v-if="hasCommunityPage && hasSms()" :href="`/e/${community}#/phone`">{{ t(TEXTS.onlyPhone) }}</a>
      <a :href="linkTo(part, 'find')">{{ t(TEXTS.mine) }}</a>
    </p>
    <SavedReceipts :scope="community" @found="kept = $event" />
  </ClaimForm>
</template>
