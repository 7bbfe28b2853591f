<script setup lang="ts">
/**
 * Lets an owner request a new phone number on the roll. It needs no sign-in, because the old number may no longer work.
 */
import { shallowRef } from 'vue';
import { useHead } from '../../base/frame.ts';
import OwnClaim from '../../public/claims/OwnClaim.vue';
import { W as CLAIM_TEXTS } from '../../public/claims/words.ts';
import { useKept, type Kept } from '../../public/parts/kept.ts';
import { linkTo } from '../../public/place.ts';
import type { Community } from '../community.ts';
import PhoneForm from './PhoneForm.vue';
import RunningVoteNote from './RunningVoteNote.vue';

defineProps<{ community: Community; subpath: string }>();
const kept = useKept('phone');
const unsent = shallowRef<readonly Blob[]>([]);
useHead(() => ({ title: CLAIM_TEXTS.phoneTitle }));

function showClaim(made: Kept, photos: Blob[]): void {
  kept.value = made;
  unsent.value = photos;
}
</script>

<template>
  <OwnClaim v-if="kept" :kept="kept" :unsent="unsent" :find-link="linkTo('register', 'find')" @again="kept = undefined">
    <RunningVoteNote :community="community" />
  </OwnClaim>
  <PhoneForm v-else :community="community" @made="showClaim" />
</template>
