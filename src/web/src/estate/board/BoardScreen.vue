<script setup lang="ts">
/** Lists the board's entries, newest first. Shows a single entry if the URL contains its id. */
import { ref } from 'vue';
import { said } from '../../audit/said.ts';
import { fetchJson } from '../../base/api.ts';
import { query, type Page } from '../../base/asked.ts';
import { KINDS, type BoardItem } from '../../base/board.ts';
import { say } from '../../base/lang.ts';
import MoreRows from '../../base/parts/MoreRows.vue';
import { path, type Estate } from '../estate.ts';
import { TAB_NAMES } from '../../base/tabs.ts';
import BoardLines from './BoardLines.vue';
import BoardWatch from './BoardWatch.vue';
import EntryView from './EntryView.vue';

const { subpath } = defineProps<{ estate: Estate; subpath: string }>();
// The QR code of a printed notice adds its checkpoint.
const [entryId, noteParameter] = subpath.split('?');
const kind = ref('');
const loadPage = (cursor: string | undefined): Promise<Page<BoardItem>> =>
  fetchJson(path(`board${query({ kind: kind.value, cursor, limit: 20 })}`));

const T = {
  kind: said('只看一类', 'Filter by type'),
  allKinds: said('全部公告', 'All notices'),
  noEntries: said('还没有公告。', 'Nothing is posted yet.'),
  noneOfKind: said('这一类还没有公告。', 'Nothing of this kind is posted yet.'),
};
</script>

<template>
  <EntryView v-if="entryId" :id="entryId" :note-parameter="noteParameter" />
  <template v-else>
    <h1 tabindex="-1">{{ say(TAB_NAMES.board) }}</h1>
    <BoardWatch shows-fingerprint>
      <div class="field">
        <label for="kind">{{ say(T.kind) }}</label>
        <select id="kind" v-model="kind">
          <option value="">{{ say(T.allKinds) }}</option>
          <option v-for="(name, value) in KINDS" :key="value" :value="value">{{ say(name) }}</option>
        </select>
      </div>
      <MoreRows :key="kind" :page="loadPage">
        <template #default="{ rows }"
          ><div class="card lines"><BoardLines :lines="rows" :estate="estate" /></div></template
        >
        <template #none><p class="card">{{ say(kind ? T.noneOfKind : T.noEntries) }}</p></template>
      </MoreRows>
    </BoardWatch>
  </template>
</template>
