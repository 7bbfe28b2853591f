<script setup lang="ts">
/** Check an owner (核验业主): lets tellers, canvassers and supervisors check owners between polls. */
import { say } from '../../base/lang.ts';
import RollTabs from '../roll/RollTabs.vue';
import { T } from '../roll/words.ts';
import OwnerScanner from './OwnerScanner.vue';

defineProps<{ community: string }>();
</script>

<template>
  <h1 class="unseen">{{ say(T.checkOwner) }}</h1>
  <RollTabs :community="community" />
  <OwnerScanner :community="community" />
</template>
