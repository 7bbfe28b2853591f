<script setup lang="ts">
/** Shows what a result leaves out, and whether that could change the outcome. The service writes the sentences. */
import { t } from '../../i18n/index.ts';
import { TEXTS } from './ruling-words.ts';
import type { Disclosure } from './shape.ts';

defineProps<{ disclosure: Disclosure }>();
</script>

<template>
  <div
    v-if="disclosure.lines.length > 0"
    class="disclosure"
    :class="disclosure.clean ? 'soft small' : disclosure.could_change ? 'panel warn' : 'card'"
  >
    <p v-if="!disclosure.clean"><b>{{ t(TEXTS.disclosure) }}</b></p>
    <p v-for="(line, index) in disclosure.lines" :key="index">{{ t(line) }}</p>
  </div>
</template>
