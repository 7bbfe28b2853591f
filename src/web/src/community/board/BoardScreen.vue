<script setup lang="ts">
/** Lists the board's entries, newest first. Shows a single entry if the URL contains its id. */
import { ref } from 'vue';
import { fetchJson } from '../../base/api.ts';
import { KINDS, type BoardItem } from '../../base/board.ts';
import MoreRows from '../../base/parts/MoreRows.vue';
import SelectField from '../../base/parts/SelectField.vue';
import { toQueryString, type Page } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { path, type Community } from '../community.ts';
import { TAB_NAMES } from '../../base/tabs.ts';
import BoardLines from './BoardLines.vue';
import BoardWatch from './BoardWatch.vue';
import EntryView from './EntryView.vue';

const { subpath } = defineProps<{ community: Community; subpath: string }>();
// The QR code of a printed notice adds its checkpoint.
const [entryId, noteParameter] = subpath.split('?');
const kind = ref('');
const loadPage = (cursor: string | undefined): Promise<Page<BoardItem>> =>
  fetchJson(path(`board${toQueryString({ kind: kind.value, cursor, limit: 20 })}`));

const TEXTS = {
  kind: bilingual('只看一类', 'Filter by type'),
  allKinds: bilingual('全部公告', 'All notices'),
  noEntries: bilingual('还没有公告。', 'Nothing is posted yet.'),
  noneOfKind: bilingual('这一类还没有公告。', 'Nothing of this kind is posted yet.'),
};
</script>

<template>
  <EntryView v-if="entryId" :id="entryId" :note-parameter="noteParameter" />
  <template v-else>
    <h1 tabindex="-1">{{ t(TAB_NAMES.board) }}</h1>
    <BoardWatch shows-fingerprint>
      <SelectField v-model="kind" :label="t(TEXTS.kind)">
        <option value="">{{ t(TEXTS.allKinds) }}</option>
        <option v-for="(name, value) in KINDS" :key="value" :value="value">{{ t(name) }}</option>
      </SelectField>
      <MoreRows :key="kind" :page="loadPage">
        <template #default="{ rows }">
          <div class="card lines"><BoardLines :lines="rows" :community="community" /></div>
        </template>
        <template #none><p class="card">{{ t(kind ? TEXTS.noneOfKind : TEXTS.noEntries) }}</p></template>
      </MoreRows>
    </BoardWatch>
  </template>
</template>
