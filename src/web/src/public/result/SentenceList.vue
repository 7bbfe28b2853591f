<script setup lang="ts">
/**
 * The sentences that are announced. Those of the other rule for blank and invalid ballots, which begin with 对照, are folded away: read in
 * passing they are taken for the result.
 */
import { computed } from 'vue';
import { say } from '../../base/lang.ts';
import type { Said } from '../../audit/said.ts';
import { W } from './words.ts';

const { sentences, isSame } = defineProps<{
  sentences: readonly Said[];
  /** Whether the other rule comes to the same verdict. */
  isSame: boolean;
}>();
const isCompared = ({ zh }: Said): boolean => /^对照/.test(zh);
const own = computed(() => sentences.filter((sentence) => !isCompared(sentence)));
/** The signed words call those with both majorities elected, also where no committee came about. */
const hasFailed = computed(() => own.value.some(({ zh }) => /未能产生/.test(zh)));
const compared = computed(() => sentences.filter(isCompared));
</script>

<template>
  <p v-if="hasFailed">{{ say(W.signedWords) }}</p>
  <ul class="sentences">
    <li v-for="(sentence, index) in own" :key="index">{{ say(sentence) }}</li>
  </ul>
  <details v-if="compared.length > 0">
    <summary>{{ say(W.compared) }}{{ say(isSame ? W.same : W.differs) }}</summary>
    <ul class="sentences">
      <li v-for="(sentence, index) in compared" :key="index">{{ say(sentence) }}</li>
    </ul>
  </details>
</template>
