<script setup lang="ts">
/** Print jobs, each with its button. */
import { Printer } from 'lucide';
import { said, type Said } from '../audit/said.ts';
import { langOf, say } from '../base/lang.ts';
import AppIcon from '../base/parts/AppIcon.vue';
import type { Pile } from './stairs.ts';
import { T } from './words.ts';

defineProps<{ piles: readonly Pile[] }>();
defineEmits<{ print: [pile: Pile] }>();
const sizeOf = ({ slips }: Pile): Said => said(`${slips.length} 张`, `slips: ${slips.length}`);
</script>

<template>
  <ul class="rows">
    <li v-for="(pile, at) in piles" :key="at">
      <span><strong :lang="langOf(pile.name)">{{ say(pile.name) }}</strong> · {{ say(sizeOf(pile)) }}</span>
      <button
        type="button"
        class="button"
        :aria-label="`${say(T.print)} ${say(pile.name)}`"
        @click="$emit('print', pile)"
        ><AppIcon :icon="Printer" />{{ say(T.print) }}</button
      >
    </li>
  </ul>
</template>
