<script setup lang="ts">
/** The rarely needed choice of an independent credential authority. */
import FoldPart from '../../base/parts/FoldPart.vue';
import { t } from '../../i18n/index.ts';
import type { Maker } from './locks.ts';
import { TEXTS } from './words.ts';

const maker = defineModel<Maker>({ required: true });
</script>

<template>
  <FoldPart :title="t(TEXTS.rare)" :hint="t(maker === 'service' ? TEXTS.byService : TEXTS.byAuthority)">
    <label class="choice">
      <input v-model="maker" type="checkbox" true-value="authority" false-value="service" />
      <span><strong>{{ t(TEXTS.authority) }}</strong> <small>{{ t(TEXTS.authorityWhy) }}</small></span>
    </label>
  </FoldPart>
</template>
