<script setup lang="ts">
/** Says whether the area has a majority, where the public edition has no figure to show. */
import { Check } from 'lucide';
import { computed } from 'vue';
import AppIcon from '../../base/parts/AppIcon.vue';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { formatShares, type AreaVote } from './area.ts';

const { vote, namesArea } = defineProps<{
  vote: AreaVote;
  /** Whether the bar has no label of its own. */
  namesArea?: boolean;
}>();
const ORDINARY = { reached: bilingual('过半', 'enough'), missed: bilingual('未过半', 'too little') };
const SPECIAL = { reached: bilingual('够了', 'enough'), missed: bilingual('不够', 'too little') };
const NAMED = { reached: 'by area', missed: 'too little area' };

const label = computed((): Bilingual => {
  const { majority, mark = 0, share } = vote;
  if (majority === 'unknown') {
    const range = formatShares(share);
    return namesArea ? bilingual(`面积 ${range}`, `area ${range}`) : bilingual(range, range);
  }

  const words = (mark > 1 / 2 ? SPECIAL : ORDINARY)[majority];
  return namesArea ? bilingual(`面积${words.zh}`, NAMED[majority]) : words;
});
</script>

<template>
  <b v-if="vote.majority === 'reached'" class="area-verdict is-good">
    <AppIcon :icon="Check" />{{ t(label) }}
  </b>
  <span v-else class="area-verdict">{{ t(label) }}</span>
</template>
