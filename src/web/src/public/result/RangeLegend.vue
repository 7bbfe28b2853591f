<script setup lang="ts">
/** Explains the two shades of an area bar in the public edition. */
import { bilingual, t } from '../../i18n/index.ts';

const TEXTS = {
  least: bilingual('面积至少到这里', 'area: at least'),
  most: bilingual('最多到这里', 'at most'),
};
</script>

<template>
  <p class="range-legend">
    <span class="legend">
      <b class="least" />{{ t(TEXTS.least) }}
    </span>
    <span class="legend">
      <b class="possible" />{{ t(TEXTS.most) }}
    </span>
  </p>
</template>
