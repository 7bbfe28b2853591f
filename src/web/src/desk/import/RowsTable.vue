<script setup lang="ts">
/** Shows the file's rows for a question, including their remarks. The rows for the next questions follow in grey. */
import { computed } from 'vue';
import type { Schema } from '../../base/asked.ts';
import { area, room } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import { T } from './words.ts';

type Row = Schema<'QuestionRow'>;

const { question, column } = defineProps<{
  question: Schema<'ImportQuestion'>;
  /** The column that the question is about. */
  column: string | null | undefined;
}>();
const rows = computed(() => [...question.rows, ...question.following]);
const flatOf = (row: Row): string => (row.unit.room ? say(room(row.unit)) : column === 'room' ? row.found : '');
const numbersOf = (row: Row): string => row.id_numbers.replace(/(\w{4})\w{2}\*+/g, '$1…');
function areaOf({ area_centi_m2: size, found }: Row): string {
  if (size) return area(size).zh.replace(' ㎡', '');
  return column === 'area' ? found : '';
}
</script>

<template>
  <div class="scroll" tabindex="0" role="region" :aria-label="say(T.fileRows)">
    <table class="import-rows" :class="{ many: rows.length > 2 }">
      <thead>
        <tr>
          <th scope="col">{{ say(T.line) }}</th>
          <th scope="col">{{ say(T.flat) }}</th>
          <th scope="col">{{ say(T.owner) }}</th>
          <th scope="col">{{ say(T.number) }}</th>
          <th scope="col" class="figure">{{ say(T.area) }}</th>
          <th scope="col">{{ say(T.remarks) }}</th>
        </tr>
      </thead>
      <tbody>
        <tr
          v-for="(row, index) in rows"
          :key="`${row.table}-${row.line}`"
          :class="{ soft: index >= question.rows.length }"
        >
          <td class="soft">{{ row.line }}</td>
          <td lang="zh-CN">{{ flatOf(row) }}</td>
          <td lang="zh-CN" :class="{ names: index < question.rows.length }">{{ row.names }}</td>
          <td>{{ numbersOf(row) }}</td>
          <td class="figure">{{ areaOf(row) }}</td>
          <td lang="zh-CN" :class="{ remark: row.remarks }">{{ row.remarks }}</td>
        </tr>
      </tbody>
    </table>
  </div>
</template>
