<script setup lang="ts">
/** Print jobs, each with its button. */
import { Printer } from 'lucide';
import IconButton from '../guide/IconButton.vue';
import { bilingual, langOf, t, type Bilingual } from '../i18n/index.ts';
import type { Pile } from './stairs.ts';
import { TEXTS } from './words.ts';

defineProps<{ piles: readonly Pile[] }>();
defineEmits<{ print: [pile: Pile] }>();
const sizeOf = ({ slips }: Pile): Bilingual => bilingual(`${slips.length} 张`, `slips: ${slips.length}`);
</script>

<template>
  <ul class="rows">
    <li v-for="(pile, at) in piles" :key="at">
      <span><strong :lang="langOf(pile.name)">{{ t(pile.name) }}</strong> · {{ t(sizeOf(pile)) }}</span>
      <IconButton
        :aria-label="`${t(TEXTS.print)} ${t(pile.name)}`"
        :icon="Printer"
        :label="TEXTS.print"
        @click="$emit('print', pile)"
      />
    </li>
  </ul>
</template>
