<script setup lang="ts">
/** Shows a ballot's short tracker, with the full tracker in a collapsed section. */
import { say } from '../../base/lang.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import { shortCode } from '../../base/short-code.ts';
import { inFours } from '../format.ts';
import { W } from '../words.ts';

defineProps<{ tracker: string | undefined }>();
</script>

<template>
  <div v-if="tracker">
    <p>{{ say(W.tracker) }}<br /><strong class="short-code">{{ shortCode(tracker) }}</strong></p>
    <FoldPart :title="say(W.wholeTracker)"><code>{{ inFours(tracker) }}</code></FoldPart>
  </div>
</template>
