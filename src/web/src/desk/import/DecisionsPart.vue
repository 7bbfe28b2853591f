<script setup lang="ts">
/** Lists the decisions made about the file, newest first. Each can be undone entirely or for a single row. */
import { ListChecks } from 'lucide';
import { nextTick, ref } from 'vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import MoreRows from '../../base/parts/MoreRows.vue';
import type { RowOf, Schema } from '../../base/query.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { moment } from '../calendar.ts';
import { api } from '../client.ts';
import { quiet } from '../told.ts';
import { IMPORT_ROUTE, type DraftImport } from './draft-import.ts';
import { describeDecidedRows, questionOf } from './causes.ts';
import { COLUMNS, TEXTS } from './words.ts';

type Decision = RowOf<'/api/v1/communities/{community}/roll/imports/{import}/decisions'>;

const { draft, mayDecide } = defineProps<{ draft: DraftImport; mayDecide: boolean }>();
const { path } = draft;
const open = ref(false);
const expandedId = ref('');

const page = (of?: string) => (cursor: string | undefined) =>
  api.GET(`${IMPORT_ROUTE}/decisions`, {
    params: {
      path,
      query: { names: true, ...(of !== undefined && { of }), ...(cursor !== undefined && { cursor }) },
    },
  });
const [undo, { sending, problem }] = useAction(async (decision: string) => {
  await draft.undo(decision);
  quiet();
});

function describeAction({ action, column, code }: Schema<'ActionMade'>): Bilingual {
  if (action === 'leave_out') return TEXTS.leftOut;
  if (action === 'fix') {
    const name = COLUMNS[column ?? ''] ?? TEXTS.written;
    return bilingual(`改了${name.zh}`, `${name.en} changed`);
  }
  // This code covers both a placeholder name and a row marked as out of date.
  if (code === 'owner_placeholder') return TEXTS.ownerKept;
  const { name } = questionOf({ code: code ?? '' });
  return bilingual(`${name.zh}，照样收`, `${name.en}: accepted as written`);
}

function describeDecision({ actions, reason, names, rows }: Decision): string {
  // The reason already describes the answer, and the underlying actions could appear to contradict it.
  const descriptions =
    reason && !actions.some(({ action }) => action === 'leave_out')
      ? []
      : actions.map((action) => t(describeAction(action)));
  return [rows === 1 ? names.join('、') : '', ...descriptions, reason].filter(Boolean).join(t(bilingual('，', '; ')));
}

const toggle = (event: Event): void => void (open.value = (event.target as HTMLDetailsElement).open);
async function show(): Promise<void> {
  open.value = true;
  await nextTick();
  document.getElementById('decided')?.scrollIntoView();
}
defineExpose({ show });
</script>

<template>
  <FoldPart id="decided" :open="open" :title="t(TEXTS.decided)" :icon="ListChecks" @toggle="toggle">
    <p v-if="problem" class="complaint" role="alert">✗ {{ problem.message }}</p>
    <MoreRows v-if="open" :key="JSON.stringify(draft.query.value?.causes)" v-slot="{ rows }" :page="page()">
      <ul class="lines">
        <li v-for="entry in rows" :key="entry.id">
          <strong>{{ t(describeDecidedRows(entry)) }}</strong>
          {{ describeDecision(entry) }}
          <small>{{ t(moment(entry.decided_at)) }}</small>
          <button v-if="mayDecide" type="button" class="small-button apart" :disabled="sending" @click="undo(entry.id)">
            {{ t(TEXTS.undo) }}
          </button>
          <button
            v-if="entry.rows > 1"
            type="button"
            class="small-button apart"
            :aria-expanded="expandedId === entry.id"
            @click="expandedId = expandedId === entry.id ? '' : entry.id"
          >
            {{ t(TEXTS.showRows) }}
          </button>
          <MoreRows v-if="expandedId === entry.id" v-slot="{ rows: decidedRows }" :page="page(entry.id)">
            <ul>
              <li v-for="row in decidedRows" :key="row.id">
                {{ t(describeDecidedRows(row)) }}
                <span lang="zh-CN">{{ row.names.join('、') }}</span>
                <button
                  v-if="mayDecide"
                  type="button"
                  class="small-button apart"
                  :disabled="sending"
                  @click="undo(row.id)"
                >
                  {{ t(TEXTS.undo) }}
                </button>
              </li>
            </ul>
          </MoreRows>
        </li>
      </ul>
    </MoreRows>
  </FoldPart>
</template>
