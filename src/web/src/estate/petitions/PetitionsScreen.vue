<script setup lang="ts">
/**
 * Selects the view by URL: `#/petitions/new`, `#/petitions/mine`, or `#/petitions/ID`, which may end in `/sign`, `/own`
 * or `/enter`.
 */
import { say } from '../../base/lang.ts';
import { hasSms } from '../../base/service.ts';
import type { Estate } from '../estate.ts';
import NewPetition from './NewPetition.vue';
import PetitionView from './PetitionView.vue';
import MyPetitions from './MyPetitions.vue';
import './petitions.css';
import { T } from './words.ts';

defineOptions({ inheritAttrs: false });
const { subpath } = defineProps<{ estate: Estate; subpath: string }>();
const [id = '', part = ''] = subpath.split('/');
</script>

<template>
  <template v-if="!hasSms() && ['', 'new'].includes(id)">
    <h1 tabindex="-1">{{ say(T.onPaperHeading) }}</h1>
    <p class="card">{{ say(T.onPaperOnly) }}</p>
  </template>
  <NewPetition v-else-if="id === '' || id === 'new'" />
  <MyPetitions v-else-if="id === 'mine'" />
  <PetitionView v-else :id="id" :estate="estate" :part="part" />
</template>
