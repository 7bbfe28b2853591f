<script setup lang="ts">
/** Warns about what team members could do if they colluded. */
import { TriangleAlert } from 'lucide';
import { computed } from 'vue';
import AppIcon from '../../base/parts/AppIcon.vue';
import type { Schema } from '../../base/query.ts';
import { t, type Bilingual } from '../../i18n/index.ts';
import type { KeyHolders } from './team.ts';
import { TEXTS } from './words.ts';

const { keyHolders, poll } = defineProps<{ keyHolders: KeyHolders; poll: Schema<'Poll'> }>();

const warning = computed((): { risk: Bilingual; advice?: Bilingual } => {
  if (poll.paper_only) return { risk: TEXTS.votingRisk };
  if (keyHolders === 'others') return { risk: TEXTS.votingRisk, advice: TEXTS.othersAdvice };
  return keyHolders === 'chair' ? { risk: TEXTS.soleKeyRisk } : { risk: TEXTS.teamRisk, advice: TEXTS.teamAdvice };
});
</script>

<template>
  <div class="note warn team-risk">
    <AppIcon :icon="TriangleAlert" />
    <p>
      <b>{{ t(warning.risk) }}</b>
      <template v-if="warning.advice">{{ t(warning.advice) }}</template>
    </p>
    <slot />
  </div>
</template>
