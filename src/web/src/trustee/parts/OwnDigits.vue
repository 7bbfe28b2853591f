<script setup lang="ts">
/** Shows the digits to read out. They start collapsed, because the trustee should listen first. */
import { Phone } from 'lucide';
import type { Said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import { groupsOfSpeaker } from '../../participants/digits.ts';
import { T } from '../words.ts';

defineProps<{
  digest: string;
  /** This trustee's number. */
  own: number;
  label: Said;
}>();
</script>

<template>
  <FoldPart :title="say(label)" :icon="Phone">
    <p class="hint">{{ say(T.largeOnly) }}</p>
    <ol class="digits"
      ><li v-for="(group, at) in groupsOfSpeaker(digest, own)" :key="at">{{ group }}</li></ol
    >
  </FoldPart>
</template>
