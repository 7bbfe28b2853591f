<script setup lang="ts">
/**
 * The candidates by the strokes of their names. Those whom the strokes do not tell apart can be moved among each other,
 * with a reason.
 */
import { computed } from 'vue';
import type { Schema } from '../../base/asked.ts';
import { buildingOf } from '../../base/candidate.ts';
import { say } from '../../base/lang.ts';
import TextField from '../../base/parts/TextField.vue';
import { DOUBTS, T } from './list-words.ts';
import type { Listed } from './order.ts';

const { groups, missing } = defineProps<{
  groups: readonly Schema<'StrokeGroup'>[];
  /** Whether the reason was asked for and is empty. */
  missing: boolean;
}>();
const order = defineModel<readonly Listed[] | undefined>('order', { required: true });
const reason = defineModel<string>('reason', { required: true });

const listed = computed(() => order.value ?? groups.flatMap(({ members }) => members));
const doubts = computed(() => groups.filter(({ doubt }) => doubt !== undefined));
const groupOf = ({ number }: Listed): number =>
  groups.findIndex(({ members }) => members.some((own) => own.number === number));
/** Whether the one before is in the same group, so that the two may change places. */
function rises(index: number): boolean {
  const [before, own] = [listed.value[index - 1], listed.value[index]];
  return before !== undefined && own !== undefined && groupOf(before) === groupOf(own);
}
function rise(index: number): void {
  const next = [...listed.value];
  next.splice(index - 1, 0, ...next.splice(index, 1));
  order.value = next;
}
</script>

<template>
  <p>{{ say(T.strokesHow) }}</p>
  <div v-for="group in doubts" :key="group.members[0]?.number" class="panel warn">
    <p>{{ say(T.doubt) }}<strong lang="zh-CN">{{ group.members.map(({ name }) => name).join('、') }}</strong></p>
    <p>{{ say(DOUBTS[group.doubt ?? '']?.(group.character ?? '') ?? T.doubt) }} {{ say(T.decide) }}</p>
  </div>
  <h2>{{ say(T.order) }}</h2>
  <ol class="standing">
    <li v-for="(own, index) in listed" :key="own.number">
      <span lang="zh-CN">{{ own.name }} <small>{{ buildingOf(own) }}</small></span>
      <button
        v-if="rises(index)"
        type="button"
        class="small-button"
        :aria-label="`${say(T.up)} ${own.name}`"
        @click="rise(index)"
        >↑ {{ say(T.up) }}</button
      >
    </li>
  </ol>
  <TextField
    v-if="doubts.length > 0"
    v-model="reason"
    :label="say(T.reason)"
    :hint="say(T.reasonHint)"
    :most="200"
    :wrong="missing && !reason.trim() ? say(T.empty) : ''"
  />
</template>
