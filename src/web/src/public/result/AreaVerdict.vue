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
const ORDINARY = {
  reached: { short: bilingual('过半', 'enough'), named: bilingual('面积过半', 'by area') },
  missed: { short: bilingual('未过半', 'too little'), named: bilingual('面积未过半', 'too little area') },
};
const SPECIAL = {
  reached: { short: bilingual('够了', 'enough'), named: bilingual('面积够了', 'by area') },
  missed: { short: bilingual('不够', 'too little'), named: bilingual('面积不够', 'too little area') },
};

const label = computed((): Bilingual => {
  const { majority, mark = 0, share } = vote;
  if (majority === 'unknown') {
    const range = formatShares(share);
    return namesArea ? bilingual(`面积 ${range}`, `area ${range}`) : bilingual(range, range);
  }

  const words = (mark > 1 / 2 ? SPECIAL : ORDINARY)[majority];
  return namesArea ? words.named : words.short;
});
</script>

<template>
  <b v-if="vote.majority === 'reached'" class="area-verdict is-good">
    <AppIcon :icon="Check" />{{ t(label) }}
  </b>
  <span v-else class="area-verdict">{{ t(label) }}</span>
</template>
