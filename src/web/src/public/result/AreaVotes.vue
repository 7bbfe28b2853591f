<script setup lang="ts">
/** The area bar of a candidate or an offer, with the exact figure or else the verdict. */
import { area, shortPercent } from '../../base/figures.ts';
import ShareMeter from '../../base/parts/ShareMeter.vue';
import { t } from '../../i18n/index.ts';
import type { AreaVote } from './area.ts';
import AreaVerdict from './AreaVerdict.vue';

defineProps<{ vote: AreaVote; pale: boolean; showsShare?: boolean }>();
</script>

<template>
  <div class="votes by-area">
    <ShareMeter :part="vote.share.least" :most="vote.share.most" :whole="1" :needed="vote.mark" :pale="pale" />
    <span v-if="vote.exact">
      {{ t(area(vote.exact.part)) }}
      <template v-if="showsShare">
        <br />
        <span class="soft">{{ shortPercent(vote.exact.part, vote.exact.whole) }}</span>
      </template>
    </span>
    <span v-else><AreaVerdict :vote="vote" names-area /></span>
  </div>
</template>
