<script setup lang="ts">
/**
 * The circumstances of a result, or the count of a cancelled vote, in the service's own sentences, which are also on
 * the board.
 */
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
