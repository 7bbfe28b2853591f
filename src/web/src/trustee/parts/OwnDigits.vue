<script setup lang="ts">
/** Shows the digits to read out. They start collapsed, because the trustee should listen first. */
import { Phone } from 'lucide';
import FoldPart from '../../base/parts/FoldPart.vue';
import { t, type Bilingual } from '../../i18n/index.ts';
import { groupsOfSpeaker } from '../../participants/digits.ts';
import { TEXTS } from '../words.ts';

defineProps<{
  digest: string;
  /** This trustee's number. */
  own: number;
  label: Bilingual;
}>();
</script>

<template>
  <FoldPart :title="t(label)" :icon="Phone">
    <p class="hint">{{ t(TEXTS.largeOnly) }}</p>
    <ol class="digits">
      <li v-for="(group, at) in groupsOfSpeaker(digest, own)" :key="at">{{ group }}</li>
    </ol>
  </FoldPart>
</template>
