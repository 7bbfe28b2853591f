<script setup lang="ts">
/** Shows the file's rows for a question, including their remarks. The rows for the next questions follow in grey. */
import { computed } from 'vue';
import { area, room } from '../../base/figures.ts';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { TEXTS } from './words.ts';

type Row = Schema<'QuestionRow'>;

const { question, column } = defineProps<{
  question: Schema<'ImportQuestion'>;
  /** The column that the question is about. */
  column: string | null | undefined;
}>();
const rows = computed(() => [...question.rows, ...question.following]);
const flatOf = (row: Row): string => (row.unit.room ? t(room(row.unit)) : column === 'room' ? row.found : '');
const numbersOf = (row: Row): string => row.id_numbers.replace(/(\w{4})\w{2}\*+/g, '$1…');
function areaOf({ area_centi_m2: size, found }: Row): string {
  if (size) return area(size).zh.replace(' ㎡', '');
  return column === 'area' ? found : '';
}
</script>

<template>
  <div class="scroll" tabindex="0" role="region" :aria-label="t(TEXTS.fileRows)">
    <table class="import-rows" :class="{ many: rows.length > 2 }">
      <thead>
        <tr>
          <th scope="col">{{ t(TEXTS.line) }}</th>
          <th scope="col">{{ t(TEXTS.flat) }}</th>
          <th scope="col">{{ t(TEXTS.owner) }}</th>
          <th scope="col">{{ t(TEXTS.number) }}</th>
          <th scope="col" class="figure">{{ t(TEXTS.area) }}</th>
          <th scope="col">{{ t(TEXTS.remarks) }}</th>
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
