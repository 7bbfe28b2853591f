<script setup lang="ts">
/** What was refused, and what to do about it where the words do not say so themselves. */
import { nextStep, type Refused } from '../../base/api.ts';
import { say } from '../../base/lang.ts';

const { problem, words } = defineProps<{ problem: Refused; words?: string }>();
</script>

<template>
  <div class="panel bad" role="alert">
    <p class="last">{{ words ?? problem.message }}<template v-if="problem.status === 0 || problem.status >= 429">{{ ' ' }}{{ say(nextStep(problem)) }}</template></p>
  </div>
</template>
