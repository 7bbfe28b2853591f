<script setup lang="ts">
/** Shows the server's notes on a result, or a cancelled vote's count, using the same text as the notice board. */
import { say } from '../../base/lang.ts';
import type { NamedList } from './list.ts';
import { T } from './words.ts';

defineProps<{ list: Pick<NamedList, 'disclosure' | 'head_count'> }>();
</script>

<template>
  <section v-if="list.disclosure" class="card list-disclosure">
    <h2>{{ say(T.circumstances) }}</h2>
    <p v-if="list.head_count"><b>{{ say(list.head_count.words) }}</b></p>
    <p
      v-for="({ words, warns }, index) in list.disclosure.remarks"
      :key="index"
      :class="warns ? 'panel warn' : 'small'"
      >{{
        say(words)
      }}</p
    >
  </section>
</template>
