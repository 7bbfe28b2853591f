<script setup lang="ts">
/** Warns about what team members could do if they colluded. */
import { TriangleAlert } from 'lucide';
import { computed } from 'vue';
import type { Said } from '../../audit/said.ts';
import type { Schema } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import type { KeyHolders } from './team.ts';
import { T } from './words.ts';

const { keyHolders, poll } = defineProps<{ keyHolders: KeyHolders; poll: Schema<'Poll'> }>();

const warning = computed((): { risk: Said; advice?: Said } => {
  if (poll.paper_only) return { risk: T.votingRisk };
  if (keyHolders === 'others') return { risk: T.votingRisk, advice: T.othersAdvice };
  return keyHolders === 'chair' ? { risk: T.soleKeyRisk } : { risk: T.teamRisk, advice: T.teamAdvice };
});
</script>

<template>
  <div class="note warn team-risk">
    <AppIcon :icon="TriangleAlert" />
    <p><b>{{ say(warning.risk) }}</b><template v-if="warning.advice">{{ say(warning.advice) }}</template></p>
    <slot />
  </div>
</template>
