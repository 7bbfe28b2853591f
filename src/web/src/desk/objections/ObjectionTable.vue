<script setup lang="ts">
/** Objections as a queue: J and K choose one, Enter opens it. */
import { computed, ref } from 'vue';
import type { Said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import { ABOUT, DECISIONS, W } from '../../public/objections/words.ts';
import { day } from '../calendar.ts';
import { useKeys } from '../keys.ts';
import { usesKeyboard } from '../parts/keyboard.ts';
import type { Objection } from './answer.ts';
import { T } from './words.ts';

const { rows, answers } = defineProps<{
  rows: readonly Objection[];
  /** By when those without an answer should have one. */
  until: Said;
  /** Whether the reader may answer. */
  answers: boolean;
}>();
const emit = defineEmits<{ open: [Objection] }>();

const chosen = ref(0);
const move = (by: number): void => {
  chosen.value = Math.min(Math.max(chosen.value + by, 0), rows.length - 1);
};
useKeys({
  j: () => move(1),
  k: () => move(-1),
  enter() {
    const row = rows[chosen.value];
    if (row) emit('open', row);
  },
});
const name = (row: Objection): string =>
  say(!answers || (row.withdrawn_at && !row.answer) ? T.read : row.answer ? T.again : T.open);
const several = computed(() => rows.length > 1);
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
        <tr v-for="(row, index) in rows" :key="row.number" :class="{ chosen: usesKeyboard && index === chosen }">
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
                chosen = index;
                emit('open', row);
              "
              >{{
                name(row)
              }}</button
            ></td
          >
        </tr>
      </tbody>
    </table>
  </div>
  <p v-if="usesKeyboard && several" class="hint minor">{{ say(T.next) }}</p>
</template>
