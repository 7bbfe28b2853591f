<script setup lang="ts">
/** `#/petitions/new`, `…/mine`, and `…/ID` with `/sign`, `/own` or `/enter`. */
import NewPetition from './NewPetition.vue';
import OnePetition from './OnePetition.vue';
import OwnPetitions from './OwnPetitions.vue';
import './petitions.css';

defineOptions({ inheritAttrs: false });
const { more } = defineProps<{ more: string }>();
const [id = '', part = ''] = more.split('/');
</script>

<template>
  <NewPetition v-if="id === '' || id === 'new'" />
  <OwnPetitions v-else-if="id === 'mine'" />
  <OnePetition v-else :id="id" :part="part" />
</template>
