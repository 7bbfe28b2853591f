<script setup lang="ts">
/**
 * Lists the candidates in stroke order. The user can reorder names that the strokes cannot compare, and must then give a
 * reason.
 */
import { computed } from 'vue';
import { buildingOf } from '../../base/candidate.ts';
import { translateFlat } from '../../base/flat-label.ts';
import TextField from '../../base/parts/TextField.vue';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { DOUBTS, TEXTS } from './list-words.ts';
import type { ListedCandidate } from './order.ts';

const { groups, missing } = defineProps<{
  groups: readonly Schema<'StrokeGroup'>[];
  needsReason: boolean;
  /** Whether the user tried to continue without giving a reason. */
  missing: boolean;
}>();
const order = defineModel<readonly ListedCandidate[] | undefined>('order', { required: true });
const reason = defineModel<string>('reason', { required: true });

const candidates = computed(() => order.value ?? groups.flatMap(({ members }) => members));
const ambiguousGroups = computed(() => groups.filter(({ doubt }) => doubt !== undefined));

function canMoveUp(index: number): boolean {
  const previous = candidates.value[index - 1];
  const candidate = candidates.value[index];
  return previous !== undefined && (candidate?.can_swap_with ?? []).includes(previous.number);
}

function moveUp(index: number): void {
  const reordered = [...candidates.value];
  reordered.splice(index - 1, 0, ...reordered.splice(index, 1));
  order.value = reordered;
}
</script>

<template>
  <p>{{ t(TEXTS.strokesHow) }}</p>
  <div v-for="group in ambiguousGroups" :key="group.members[0]?.number" class="panel warn">
    <p>
      {{ t(TEXTS.doubt) }}<strong lang="zh-CN">{{ group.members.map(({ name }) => name).join('、') }}</strong>
    </p>
    <p>{{ t(DOUBTS[group.doubt ?? '']?.(group.character ?? '') ?? TEXTS.doubt) }} {{ t(TEXTS.decide) }}</p>
  </div>
  <h2>{{ t(TEXTS.order) }}</h2>
  <ol class="standing">
    <li v-for="(candidate, index) in candidates" :key="candidate.number">
      <span lang="zh-CN">
        <span>{{ candidate.name }}</span> <small>{{ t(translateFlat(buildingOf(candidate))) }}</small>
      </span>
      <button
        v-if="canMoveUp(index)"
        type="button"
        class="small-button"
        :aria-label="`${t(TEXTS.up)} ${candidate.name}`"
        @click="moveUp(index)"
      >
        {{ '↑' }}
        {{ t(TEXTS.up) }}
      </button>
    </li>
  </ol>
  <TextField
    v-if="needsReason"
    v-model="reason"
    :label="t(TEXTS.reason)"
    :hint="t(TEXTS.reasonHint)"
    :most="200"
    :wrong="missing && !reason.trim() ? t(TEXTS.empty) : ''"
  />
</template>
