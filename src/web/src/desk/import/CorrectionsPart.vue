<script setup lang="ts">
/** Lists the automatic corrections, so that no data is changed without the user knowing. */
import { WandSparkles } from 'lucide';
import { ref } from 'vue';
import { count } from '../../base/figures.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import MoreRows from '../../base/parts/MoreRows.vue';
import { bilingual, t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import ListTable from '../parts/ListTable.vue';
import { IMPORT_ROUTE, type ImportPath } from './draft-import.ts';
import { COLUMNS, REPAIRS, TEXTS } from './words.ts';

const { path, corrected } = defineProps<{ path: ImportPath; corrected: number }>();
const open = ref(false);
const loadPage = (cursor: string | undefined) =>
  api.GET(`${IMPORT_ROUTE}/corrections`, {
    params: { path, query: { names: true, ...(cursor !== undefined && { cursor }) } },
  });
const toggle = (event: Event): void => void (open.value = (event.target as HTMLDetailsElement).open);
const describeCount = (): string =>
  t(bilingual(`${count(corrected)} 处写法`, `${count(corrected)} cell${corrected === 1 ? '' : 's'}`));
</script>

<template>
  <FoldPart :title="t(TEXTS.corrected)" :hint="describeCount()" :icon="WandSparkles" @toggle="toggle">
    <MoreRows v-if="open" v-slot="{ rows }" :page="loadPage">
      <ListTable :headings="[TEXTS.line, TEXTS.column, TEXTS.from, TEXTS.to, TEXTS.why]" :label="TEXTS.corrected">
        <tr v-for="(correction, index) in rows" :key="index">
          <td>{{ correction.line }}</td>
          <td>{{ t(COLUMNS[correction.column] ?? TEXTS.column) }}</td>
          <td lang="zh-CN">{{ correction.from || t(TEXTS.empty) }}</td>
          <td lang="zh-CN">{{ correction.to }}</td>
          <td>{{ t(REPAIRS[correction.code] ?? TEXTS.why) }}</td>
        </tr>
      </ListTable>
    </MoreRows>
  </FoldPart>
</template>
