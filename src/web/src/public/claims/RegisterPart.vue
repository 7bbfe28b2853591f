<script setup lang="ts">
/** 业主登记: somebody who is not on the roll, or not rightly, says so, and sees what became of it. */
import { computed, ref } from 'vue';
import { useHead } from '../../base/frame.ts';
import { useSession } from '../../base/identity/session.ts';
import { say } from '../../base/lang.ts';
import { hasSms } from '../../base/service.ts';
import { W as SHARED } from '../../base/words.ts';
import { useKept, type Kept } from '../parts/kept.ts';
import SavedReceipts from '../parts/SavedReceipts.vue';
import { linkTo } from '../place.ts';
import ClaimForm from './ClaimForm.vue';
import FindClaims from './FindClaims.vue';
import FocusedHeading from './FocusedHeading.vue';
import OwnClaim from './OwnClaim.vue';
import './claims.css';
import { W } from './words.ts';

const { community, part, subpath } = defineProps<{
  community: string;
  /** The screen's name in the address. */
  part: string;
  /** `correct`, `find`, the number of a claim in 我家, or the number and secret of a kept link. */
  subpath: string;
  /** A rehearsal has none. */
  hasEstatePage: boolean;
}>();

const isCorrection = subpath === 'correct';
const wantedNumber = /^[0-9A-Z-]{8,9}$/.test(subpath) ? subpath : undefined;
const kept = useKept(isCorrection ? 'correction' : part, subpath);
const isFinding = subpath === 'find' || wantedNumber !== undefined;
/** A pass opens it, so the tab does not keep it. */
const found = ref<Kept>();
const isOpenedByOwner = ref(false);
const isWaiting = ref(wantedNumber !== undefined);
const opened = computed(() => (isFinding ? found.value : kept.value));

if (wantedNumber) {
  void useSession(community)
    .findOwner()
    .then((owner) => {
      found.value = owner && { number: wantedNumber, secret: owner.pass };
      [isOpenedByOwner.value, isWaiting.value] = [owner !== undefined, false];
    });
}

function startAnew(): void {
  kept.value = undefined;
  if (isFinding) location.replace(linkTo(part));
}

useHead(() => ({ title: W.title }));
</script>

<template>
  <OwnClaim
    v-if="opened"
    :key="opened.number"
    :kept="opened"
    :receipt-scope="hasSms() || isOpenedByOwner ? undefined : community"
    :find-link="isFinding ? undefined : linkTo(part, 'find')"
    :erase-link="isOpenedByOwner ? linkTo(part, 'find') : undefined"
    @again="startAnew"
  />
  <p v-else-if="isWaiting" role="status">{{ say(SHARED.waiting) }}</p>
  <FindClaims v-else-if="isFinding" :community="community" @found="found = $event" />
  <template v-else>
    <FocusedHeading>{{ say(isCorrection ? W.correctHeading : W.heading) }}</FocusedHeading>
    <p class="small">{{ say(W.intro) }}</p>
    <p class="claim-links small">
      <a v-if="hasEstatePage && hasSms()" :href="`/e/${community}#/phone`">{{ say(W.onlyPhone) }}</a>
      <a :href="linkTo(part, 'find')">{{ say(W.mine) }}</a>
    </p>
    <SavedReceipts :scope="community" @found="kept = $event" />
    <ClaimForm :community="community" :is-correction="isCorrection" @made="kept = $event" />
  </template>
</template>
