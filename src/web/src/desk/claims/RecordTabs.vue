<script setup lang="ts">
/** Leads from the lists of registrations and ID checks to each other, and back to the queue. */
import { t } from '../../i18n/index.ts';
import { TEXTS as CHECK_TEXTS } from '../checks/words.ts';
import { linkTo } from '../link.ts';
import { QUEUE_TEXTS, TEXTS } from './words.ts';
import '../roll/roll.css';

defineProps<{ community: string }>();
</script>

<template>
  <nav class="subtabs" :aria-label="t(QUEUE_TEXTS.findAndExport)">
    <RouterLink :to="linkTo('claims', community)">← {{ t(QUEUE_TEXTS.heading) }}</RouterLink>
    <RouterLink :to="linkTo('claims/all', community)">{{ t(TEXTS.list) }}</RouterLink>
    <RouterLink :to="linkTo('roll/checks', community)">{{ t(CHECK_TEXTS.list) }}</RouterLink>
  </nav>
</template>
