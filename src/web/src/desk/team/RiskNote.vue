<script setup lang="ts">
/** Says what two members of the team could do together. */
import { TriangleAlert } from 'lucide';
import { computed } from 'vue';
import type { Said } from '../../audit/said.ts';
import type { Schema } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import type { KeyHolders } from './team.ts';
import { T } from './words.ts';

const { keyHolders, poll } = defineProps<{ keyHolders: KeyHolders; poll: Schema<'Poll'> }>();

const words = computed((): { risk: Said; advice?: Said } => {
  if (keyHolders === 'others') return { risk: T.votingRisk, advice: T.othersAdvice };
  if (keyHolders === 'chair')
    return poll.paper_only ? { risk: T.votingRisk, advice: T.chairAdvice } : { risk: T.soleKeyRisk };
  return poll.paper_only ? { risk: T.votingRisk } : { risk: T.teamRisk, advice: T.teamAdvice };
});
</script>

<template>
  <div class="note warn team-risk">
    <AppIcon :icon="TriangleAlert" />
    <p><b>{{ say(words.risk) }}</b><template v-if="words.advice">{{ say(words.advice) }}</template></p>
    <slot />
  </div>
</template>
