<script setup lang="ts">
/** Shows what a result leaves out, and whether that could change the outcome. The service writes the sentences. */
import { say } from '../../base/lang.ts';
import { T } from './ruling-words.ts';
import type { Disclosure } from './shape.ts';

defineProps<{ disclosure: Disclosure }>();
</script>

<template>
  <div
    v-if="disclosure.lines.length > 0"
    class="disclosure"
    :class="disclosure.clean ? 'soft small' : disclosure.could_change ? 'panel warn' : 'card'"
  >
    <p v-if="!disclosure.clean"><b>{{ say(T.disclosure) }}</b></p>
    <p v-for="(line, index) in disclosure.lines" :key="index">{{ say(line) }}</p>
  </div>
</template>
