<script setup lang="ts">
/**
 * Owner registration (业主登记). Where owners can vote by phone, it enrols theirs. Otherwise, it only reports a missing or
 * incorrect roll entry. Receipts and lookups lead to either kind.
 */
import { computed, ref, watch } from 'vue';
import { isDraftEdited } from '../../base/draft.ts';
import { room } from '../../base/figures.ts';
import { useHead } from '../../base/frame.ts';
import { loadIdentity, saveIdentity, toAddress, type Address } from '../../base/identity/identity.ts';
import { useSession } from '../../base/identity/session.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery } from '../../base/query.ts';
import { hasSms } from '../../base/service.ts';
import { COMMON_TEXTS } from '../../base/words.ts';
import { t } from '../../i18n/index.ts';
import { useKept, type Kept } from '../parts/kept.ts';
import { removeReceipt, saveReceipt } from '../parts/receipts.ts';
import SavedReceipts from '../parts/SavedReceipts.vue';
import { linkTo } from '../place.ts';
import MoveForm from '../register/MoveForm.vue';
import RegistrationPart from '../register/RegistrationPart.vue';
import { enrolsPhones, findHeld, findReceipt, loadRegistry, type Registry } from '../register/registry.ts';
import { requestView, type View } from '../register/view.ts';
import { dropUnsentPhotos, findUnfinishedReceipt, useSent, type SentForm } from '../steps/sent.ts';
import ClaimForm from './ClaimForm.vue';
import ClaimReceipt from './ClaimReceipt.vue';
import { CLAIM_DRAFT } from './draft.ts';
import FindClaims from './FindClaims.vue';
import OwnClaim from './OwnClaim.vue';
import './claims.css';
import { W as TEXTS } from './words.ts';

const { community, part, subpath, hasCommunityPage } = defineProps<{
  community: string;
  /** The screen's name in the URL. */
  part: string;
  /**
   * `correct`, `find`, `new`, a flat as a JSON array of building, stairwell and room, a request's number, or the number
   * and secret from a saved link.
   */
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
const isFoundByPass = ref(false);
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
      isFoundByPass.value = true;
      isWaiting.value = false;
    });
}

if (!isFinding) kept.value ??= findUnfinishedReceipt(community, sent.value);

const mayEnrol = hasCommunityPage && !isCorrection;
const registryQuery = useQuery(async () => (mayEnrol ? loadRegistry(community) : undefined));
/** Someone who is in the middle of a correction finishes it. */
const isCorrecting = isDraftEdited(location.pathname, CLAIM_DRAFT);
const showsRegistration = (registry: Registry): boolean =>
  registry.held.length > 0 || (enrolsPhones(registry) && !isCorrecting);

/** Set while the address still has a request that must not be repeated by a reload. */
const isRedirecting = ref(false);

function openView(view: View): void {
  requestView(view);
  kept.value = undefined;
  isRedirecting.value = subpath !== '' && location.hash !== linkTo(part);
  location.replace(linkTo(part));
}

function readFlat(): Address | undefined {
  try {
    const [building = '', stair = '', number = ''] = (JSON.parse(subpath) as unknown[]).map(String);
    return { building, stair, room: number };
  } catch {
    return undefined;
  }
}

function followLink(registry: Registry): void {
  const number = opened.value?.number ?? wantedNumber;
  const held = number === undefined ? undefined : findHeld(registry, number);
  const receipt = isFoundByPass.value ? undefined : opened.value;
  // A phone that the registration has left can take it back with the receipt.
  if (held && !(receipt && held.enrolment.stage === 'moved')) {
    if (receipt && !findReceipt(registry, held)) saveReceipt(community, receipt);
    return openView({ name: 'status', number: held.number });
  }

  const unit = readFlat();
  if (unit) saveIdentity(community, { ...loadIdentity(community), unit });
  if (unit ?? subpath === 'new') {
    const ofFlat = unit && registry.held.find(({ claim }) => room(toAddress(claim.unit)).zh === room(unit).zh);
    openView(ofFlat ? { name: 'status', number: ofFlat.number } : { name: 'start', number: '' });
  }
}
watch(
  () => [registryQuery.value?.held, opened.value?.number],
  () => registryQuery.value && !isRedirecting.value && followLink(registryQuery.value),
);

function showFound(request: Kept, isPass = false): void {
  isFoundByPass.value = isPass;
  found.value = request;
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
  if (sent.value && sent.value.number === opened.value?.number) {
    dropUnsentPhotos(sent.value);
    sent.value = undefined;
  }
  kept.value = undefined;
  if (isFinding) location.replace(linkTo(part));
}

useHead(() => ({ title: TEXTS.title }));
</script>

<template>
  <p v-if="isRedirecting" role="status">{{ t(COMMON_TEXTS.waiting) }}</p>
  <ClaimReceipt
    v-else-if="kept && justSent?.showsReceipt"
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
  >
    <template #enrolment="{ claim, enrolment }">
      <MoveForm
        v-if="registryQuery.value"
        :registry="registryQuery.value"
        :claim="claim"
        :enrolment="enrolment"
        :receipt="isFoundByPass ? undefined : opened"
        @restart="openView({ name: 'start', number: '' })"
        @close="startOver"
      />
      <AskedPart v-else :asked="registryQuery" />
    </template>
  </OwnClaim>
  <AskedPart v-else-if="mayEnrol && !registryQuery.value" :asked="registryQuery" />
  <p v-else-if="isWaiting" role="status">{{ t(COMMON_TEXTS.waiting) }}</p>
  <FindClaims v-else-if="isFinding" :community="community" @found="showFound" />
  <RegistrationPart
    v-else-if="registryQuery.value && showsRegistration(registryQuery.value)"
    :registry="registryQuery.value"
    @receipt="kept = $event"
  />
  <ClaimForm v-else :community="community" :is-correction="isCorrection" @sent="showReceipt">
    <p class="claim-links small">
      <a v-if="hasCommunityPage && hasSms()" :href="`/e/${community}#/phone`">{{ t(TEXTS.onlyPhone) }}</a>
      <a :href="linkTo(part, 'find')">{{ t(TEXTS.mine) }}</a>
    </p>
    <SavedReceipts :scope="community" @found="kept = $event" />
  </ClaimForm>
</template>
