<script setup lang="ts">
/**
 * 换手机号: an owner asks the staff to put another number on the roll. It takes no sign-in, because the old number may
 * be gone.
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
  [kept.value, unsent.value] = [made, photos];
}
</script>

<template>
  <OwnClaim v-if="kept" :kept="kept" :unsent="unsent" :find-link="linkTo('register', 'find')" @again="kept = undefined">
    <RunningVoteNote :estate="estate" />
  </OwnClaim>
  <PhoneForm v-else :estate="estate" @made="showClaim" />
</template>
