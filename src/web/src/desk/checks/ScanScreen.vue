<script setup lang="ts">
/** Check an owner (核验业主): lets tellers and canvassers check owners between polls. */
import { t } from '../../i18n/index.ts';
import RollTabs from '../roll/RollTabs.vue';
import { TEXTS } from '../roll/words.ts';
import OwnerScanner from './OwnerScanner.vue';

defineProps<{ community: string }>();
</script>

<template>
  <h1 class="unseen">{{ t(TEXTS.checkOwner) }}</h1>
  <RollTabs />
  <OwnerScanner :community="community" />
</template>
