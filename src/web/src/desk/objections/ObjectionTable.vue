<script setup lang="ts">
/** A table of objections. The J and K keys move the selection, and Enter opens it. */
import { computed, ref } from 'vue';
import type { Said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import { ABOUT, DECISIONS, W } from '../../public/objections/words.ts';
import { day } from '../calendar.ts';
import { useKeys } from '../keys.ts';
import { usesKeyboard } from '../parts/keyboard.ts';
import type { Objection } from './answer.ts';
import { T } from './words.ts';

const { rows, canAnswer } = defineProps<{
  rows: readonly Objection[];
  /** The deadline for answering open objections. */
  until: Said;
  /** Whether the user can answer objections. */
  canAnswer: boolean;
}>();
const emit = defineEmits<{ open: [Objection] }>();

const selectedIndex = ref(0);
const moveSelection = (offset: number): void => {
  selectedIndex.value = Math.min(Math.max(selectedIndex.value + offset, 0), rows.length - 1);
};
useKeys({
  j: () => moveSelection(1),
  k: () => moveSelection(-1),
  enter() {
    const row = rows[selectedIndex.value];
    if (row) emit('open', row);
  },
});

const actionLabel = (row: Objection): string =>
  say(!canAnswer || (row.withdrawn_at && !row.answer) ? T.read : row.answer ? T.again : T.open);
const hasSeveralRows = computed(() => rows.length > 1);
</script>

<template>
  <div class="scroll">
    <table class="list">
      <thead>
        <tr>
          <th scope="col" class="number">{{ say(T.number) }}</th>
          <th scope="col">{{ say(T.about) }}</th>
          <th scope="col">{{ say(T.by) }}</th>
          <th scope="col">{{ say(T.at) }}</th>
          <th scope="col">{{ say(rows[0]?.answer || rows[0]?.withdrawn_at ? T.answer : T.until) }}</th>
          <td></td>
        </tr>
      </thead>
      <tbody>
        <tr v-for="(row, index) in rows" :key="row.number" :class="{ chosen: usesKeyboard && index === selectedIndex }">
          <td class="number">{{ row.number }}</td>
          <td>{{ say(ABOUT[row.about] ?? T.about) }}</td>
          <td lang="zh-CN">{{ row.name }}</td>
          <td>{{ say(day(row.at)) }}</td>
          <td v-if="row.answer">
            <span class="tag">{{ say(DECISIONS[row.answer.decision] ?? T.answer) }}</span>{{ ' '
            }}<span lang="zh-CN">{{ row.answer.summary }}</span>
          </td>
          <td v-else-if="row.withdrawn_at"><span class="tag">{{ say(W.withdrawn) }}</span></td>
          <td v-else>{{ say(until) }} <span v-if="row.added_to" class="tag warn">{{ say(T.addedTo) }}</span></td>
          <td
            ><button
              type="button"
              class="small-button"
              @click="
                selectedIndex = index;
                emit('open', row);
              "
              >{{
                actionLabel(row)
              }}</button
            ></td
          >
        </tr>
      </tbody>
    </table>
  </div>
  <p v-if="usesKeyboard && hasSeveralRows" class="hint minor">{{ say(T.next) }}</p>
</template>
