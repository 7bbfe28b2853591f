<script setup lang="ts">
/** Explains where stroke order leaves a choice, and lets the chair move those names and give a reason. */
import { computed } from 'vue';
import { buildingOf } from '../../base/candidate.ts';
import { translateFlat } from '../../base/flat-label.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import TextField from '../../base/parts/TextField.vue';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { COLON } from '../words.ts';
import { DOUBTS, TEXTS } from './list-words.ts';
import type { ListedCandidate } from './order.ts';

const { groups, order } = defineProps<{
  groups: readonly Schema<'StrokeGroup'>[];
  order: readonly ListedCandidate[];
  canEdit: boolean;
  needsReason: boolean;
  /** The error for the reason. */
  wrong: string | undefined;
}>();
const emit = defineEmits<{ reorder: [order: readonly ListedCandidate[]] }>();
const reason = defineModel<string>('reason', { required: true });

const ties = computed(() => groups.flatMap(({ doubt, ...group }) => (doubt ? [{ doubt, ...group }] : [])));

function canMoveUp(index: number): boolean {
  const previous = order[index - 1];
  return previous !== undefined && (order[index]?.can_swap_with ?? []).includes(previous.number);
}
const hasChoice = computed<boolean>(() => order.some((_, index) => canMoveUp(index)));

function moveUp(index: number): void {
  const reordered = [...order];
  reordered.splice(index - 1, 0, ...reordered.splice(index, 1));
  emit('reorder', reordered);
}
</script>

<template>
  <p v-for="{ members, doubt, character } in ties" :key="members[0]?.number" class="hint">
    <strong lang="zh-CN">{{ members.map(({ name }) => name).join('、') }}</strong>{{ t(COLON) }}{{ t(DOUBTS[doubt](character ?? '')) }}
  </p>
  <FoldPart v-if="canEdit && hasChoice" :title="t(TEXTS.adjust)">
    <p class="hint">{{ t(TEXTS.strokesHow) }} {{ t(TEXTS.decide) }}</p>
    <ol class="standing">
      <li v-for="(candidate, index) in order" :key="candidate.number">
        <span lang="zh-CN">{{ candidate.name }}</span> <small>{{ t(translateFlat(buildingOf(candidate))) }}</small>
        <button
          v-if="canMoveUp(index)"
          type="button"
          class="small-button"
          :aria-label="`${t(TEXTS.up)} ${candidate.name}`"
          @click="moveUp(index)"
        >
          ↑ {{ t(TEXTS.up) }}
        </button>
      </li>
    </ol>
  </FoldPart>
  <TextField v-if="canEdit && needsReason" v-model="reason" :label="t(TEXTS.reason)" :lines="2" :wrong="wrong" />
</template>
