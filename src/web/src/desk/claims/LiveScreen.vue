<script setup lang="ts">
/** Lets a reviewer approve whichever owner shows her code, without finding her in the queue first. */
import { t } from '../../i18n/index.ts';
import OwnerScanner from '../checks/OwnerScanner.vue';
import { linkTo } from '../link.ts';
import { QUEUE_TEXTS } from './words.ts';

defineProps<{ community: string }>();
</script>

<template>
  <p class="back"><RouterLink :to="linkTo('claims', community)">← {{ t(QUEUE_TEXTS.heading) }}</RouterLink></p>
  <h1>{{ t(QUEUE_TEXTS.checkLive) }}</h1>
  <OwnerScanner :community="community" is-for-reviewer />
</template>
