<script setup lang="ts">
/**
 * Selects the view by URL: `#/petitions/new`, `#/petitions/mine`, or `#/petitions/ID`, which may end in `/sign`, `/own`
 * or `/enter`.
 */
import type { Community } from '../community.ts';
import NewPetition from './NewPetition.vue';
import PetitionView from './PetitionView.vue';
import MyPetitions from './MyPetitions.vue';
import './petitions.css';

defineOptions({ inheritAttrs: false });
const { subpath } = defineProps<{ community: Community; subpath: string }>();
const [id = '', part = ''] = subpath.split('/');
</script>

<template>
  <NewPetition v-if="id === '' || id === 'new'" />
  <MyPetitions v-else-if="id === 'mine'" />
  <PetitionView v-else :id="id" :community="community" :part="part" />
</template>
