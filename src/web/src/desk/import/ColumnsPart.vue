<script setup lang="ts">
/** Maps the file's columns to roll fields, with sample cells. It opens automatically if a column is not recognised. */
import { Columns3 } from 'lucide';
import { computed, reactive, ref, watch } from 'vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import { useQuery, type Schema } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { api } from '../client.ts';
import TableHead from '../parts/TableHead.vue';
import { tell } from '../told.ts';
import { labelled } from '../words.ts';
import { IMPORT_ROUTE, type DraftImport } from './draft-import.ts';
import { COLUMNS, TEXTS } from './words.ts';

const { draft, unknown, mayDecide } = defineProps<{
  draft: DraftImport;
  /** Whether the file has an unrecognised column. */
  unknown: boolean;
  mayDecide: boolean;
}>();

const { path } = draft;
const open = ref(unknown);
const sheets = useQuery(async () => (await api.GET(`${IMPORT_ROUTE}/columns`, { params: { path } })).sheets);

type Column = Schema<'SampledColumn'>;
/** Identifies a column by its heading, so that the mapping also fits the next file. Falls back to its letter. */
const nameOf = (column: Column): string => column.heading || column.letter;
const mapping = reactive<Record<string, string>>({});
watch(
  () => sheets.value,
  (loaded) => {
    for (const column of loaded?.flatMap((sheet) => sheet.columns) ?? []) mapping[nameOf(column)] = column.field ?? '';
  },
);

const nonEmpty = (columns: readonly Column[]): readonly Column[] =>
  columns.filter((column) => column.samples.length > 0);
const hasUnmappedColumns = computed(
  () => sheets.value?.some((sheet) => nonEmpty(sheet.columns).some((column) => !mapping[nameOf(column)])) ?? false,
);

const used = computed(() => {
  const columns = sheets.value?.[0]?.columns.filter(({ field }) => field !== undefined && field !== 'ignored');
  return columns && t(bilingual(`用了 ${columns.length} 列`, `${columns.length} used`));
});

const [save, { sending, problem }] = useAction(async () => {
  const savedMapping = draft.query.value?.upload.preview?.columns ?? {};
  const columns: Record<string, string> = { ...savedMapping };
  for (const column of sheets.value?.flatMap((sheet) => nonEmpty(sheet.columns)) ?? []) {
    const field = mapping[nameOf(column)] || 'ignored';
    if (field !== column.field) columns[nameOf(column)] = field;
  }

  await draft.change((params) => api.PUT(`${IMPORT_ROUTE}/columns`, { params, body: { columns } }));

  await sheets.again();
  open.value = false;
  tell(TEXTS.columnsSaved);
});
const toggle = (event: Event): void => void (open.value = (event.target as HTMLDetailsElement).open);
</script>

<template>
  <FoldPart
    :open="open"
    :title="t(unknown ? TEXTS.columnsOpen : TEXTS.columns)"
    :hint="unknown ? undefined : used"
    :icon="Columns3"
    @toggle="toggle"
  >
    <AskedPart v-slot="{ value }" :asked="sheets">
      <form @submit.prevent="save">
        <p v-if="unknown" class="soft">{{ t(TEXTS.columnsHint) }}</p>
        <div
          v-for="(sheet, index) in value"
          :key="index"
          class="scroll"
          tabindex="0"
          role="region"
          :aria-label="`${t(TEXTS.sheet)} ${sheet.name || index + 1}`"
        >
          <h3 v-if="value.length > 1" lang="zh-CN">{{ sheet.name }}</h3>
          <table class="list">
            <TableHead :headings="[TEXTS.column, TEXTS.samples, TEXTS.meaning]" />
            <tbody>
              <tr v-for="column in nonEmpty(sheet.columns)" :key="column.letter" :class="{ chosen: !column.field }">
                <th scope="row"><small>{{ column.letter }}</small> <span lang="zh-CN">{{ column.heading }}</span></th>
                <td lang="zh-CN">{{ column.samples.join('，') }}</td>
                <td>
                  <select
                    v-if="mayDecide"
                    v-model="mapping[nameOf(column)]"
                    :aria-label="t(labelled(TEXTS.meaning, nameOf(column)))"
                  >
                    <option v-if="!column.field" value="">{{ t(TEXTS.pick) }}</option>
                    <option v-for="(name, field) in COLUMNS" :key="field" :value="field">{{ t(name) }}</option>
                  </select>
                  <template v-else>{{ t(COLUMNS[column.field ?? ''] ?? TEXTS.pick) }}</template>
                </td>
              </tr>
            </tbody>
          </table>
        </div>
        <div v-if="mayDecide" class="actions">
          <button type="submit" class="button" :class="{ main: unknown }" :disabled="sending">
            {{ t(hasUnmappedColumns ? TEXTS.ignoreOtherColumns : TEXTS.useColumns) }}
          </button>
          <small>{{ t(TEXTS.columnsNote) }}</small>
        </div>
        <p v-if="problem" class="complaint" role="alert">✗ {{ problem.message }}</p>
      </form>
    </AskedPart>
    <slot />
  </FoldPart>
</template>
