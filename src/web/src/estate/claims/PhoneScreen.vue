<script setup lang="ts">
/**
 * Lets an owner request a new phone number on the roll. It needs no sign-in, because the old number may no longer work.
 */
import { shallowRef } from 'vue';
import { useHead } from '../../base/frame.ts';
import OwnClaim from '../../public/claims/OwnClaim.vue';
import { W } from '../../public/claims/words.ts';
import { useKept, type Kept } from '../../public/parts/kept.ts';
import { linkTo } from '../../public/place.ts';
import type { Estate } from '../estate.ts';
import PhoneForm from './PhoneForm.vue';
import RunningVoteNote from './RunningVoteNote.vue';

defineProps<{ estate: Estate; subpath: string }>();
const kept = useKept('phone');
const unsent = shallowRef<readonly File[]>([]);
useHead(() => ({ title: W.phoneTitle }));

function showClaim(made: Kept, photos: File[]): void {
  kept.value = made;
  unsent.value = photos;
}
</script>

<template>
  <OwnClaim v-if="kept" :kept="kept" :unsent="unsent" :find-link="linkTo('register', 'find')" @again="kept = undefined">
    <RunningVoteNote :estate="estate" />
  </OwnClaim>
  <PhoneForm v-else :estate="estate" @made="showClaim" />
</template>
