<script setup lang="ts">
/** Lists the automatic corrections, so that no data is changed without the user knowing. */
import { WandSparkles } from 'lucide';
import { ref } from 'vue';
import { said } from '../../audit/said.ts';
import { count } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import MoreRows from '../../base/parts/MoreRows.vue';
import { api, read } from '../client.ts';
import type { ImportPath } from './draft-import.ts';
import { COLUMNS, REPAIRS, T } from './words.ts';

const { path, corrected } = defineProps<{ path: ImportPath; corrected: number }>();
const open = ref(false);
const loadPage = (cursor: string | undefined) =>
  read(
    api.GET('/api/v1/communities/{community}/roll/imports/{import}/corrections', {
      params: { path, query: { names: true, ...(cursor !== undefined && { cursor }) } },
    }),
  );
const toggle = (event: Event): void => void (open.value = (event.target as HTMLDetailsElement).open);
const describeCount = (): string =>
  say(said(`${count(corrected)} 处写法`, `${count(corrected)} cell${corrected === 1 ? '' : 's'}`));
</script>

<template>
  <FoldPart :title="say(T.corrected)" :hint="describeCount()" :icon="WandSparkles" @toggle="toggle">
    <MoreRows v-if="open" v-slot="{ rows }" :page="loadPage">
      <div class="scroll" tabindex="0" role="region" :aria-label="say(T.corrected)">
        <table class="list">
          <thead>
            <tr>
              <th scope="col">{{ say(T.line) }}</th>
              <th scope="col">{{ say(T.column) }}</th>
              <th scope="col">{{ say(T.from) }}</th>
              <th scope="col">{{ say(T.to) }}</th>
              <th scope="col">{{ say(T.why) }}</th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="(correction, index) in rows" :key="index">
              <td>{{ correction.line }}</td>
              <td>{{ say(COLUMNS[correction.column] ?? T.column) }}</td>
              <td lang="zh-CN">{{ correction.from || say(T.empty) }}</td>
              <td lang="zh-CN">{{ correction.to }}</td>
              <td>{{ say(REPAIRS[correction.code] ?? T.why) }}</td>
            </tr>
          </tbody>
        </table>
      </div>
    </MoreRows>
  </FoldPart>
</template>
