<script setup lang="ts">
/** Shows the server's notes on a result, or a cancelled vote's count, using the same text as the notice board. */
import { t } from '../../i18n/index.ts';
import type { NamedList } from './list.ts';
import { TEXTS } from './words.ts';

defineProps<{ list: Pick<NamedList, 'disclosure' | 'head_count'> }>();
</script>

<template>
  <section v-if="list.disclosure" class="card list-disclosure">
    <h2>{{ t(TEXTS.circumstances) }}</h2>
    <p v-if="list.head_count"><b>{{ t(list.head_count.words) }}</b></p>
    <p
      v-for="({ words, warns }, index) in list.disclosure.remarks"
      :key="index"
      :class="warns ? 'panel warn' : 'small'"
    >
      {{ t(words) }}
    </p>
  </section>
</template>
