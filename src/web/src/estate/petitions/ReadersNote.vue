<script setup lang="ts">
/**
 * Tells signers who can read their name and whom they must trust. Every screen that asks for a name shows it: the first
 * in full, the others briefly.
 */
import { Eye } from 'lucide';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import { T } from './words.ts';

defineProps<{ isBrief?: boolean }>();
</script>

<template>
  <p v-if="isBrief" class="small"
    ><b>{{ say(T.notSecret) }}</b> {{ say(T.readersInBrief) }} <b>{{ say(T.hiddenInBrief) }}</b></p
  >
  <p v-else class="note warn"
    ><AppIcon :icon="Eye" /><span
      ><b>{{ say(T.hiddenFromCommittee) }}</b><br /><b>{{ say(T.notSecret) }}</b> {{ say(T.readersNote) }}
      {{ say(T.operatorNote) }}</span
    ></p
  >
</template>
