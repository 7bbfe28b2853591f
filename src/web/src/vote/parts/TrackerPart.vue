<script setup lang="ts">
/** Shows a ballot's short tracker, with the full tracker in a collapsed section. */
import FoldPart from '../../base/parts/FoldPart.vue';
import { shortCode } from '../../base/short-code.ts';
import { t } from '../../i18n/index.ts';
import { inFours } from '../format.ts';
import { W as VOTE_TEXTS } from '../words.ts';

defineProps<{ tracker: string | undefined }>();
</script>

<template>
  <div v-if="tracker">
    <p>
      {{ t(VOTE_TEXTS.tracker) }}<br />
      <strong class="short-code">{{ shortCode(tracker) }}</strong>
    </p>
    <FoldPart :title="t(VOTE_TEXTS.wholeTracker)"><code>{{ inFours(tracker) }}</code></FoldPart>
  </div>
</template>
