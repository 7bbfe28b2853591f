<script setup lang="ts" generic="Row">
/**
 * A list with search, filters, a row count and a spreadsheet export. The filters are stored in the URL, so they survive
 * opening a row and can be shared with a colleague.
 */
import { Download } from 'lucide';
import { computed, ref } from 'vue';
import { useRoute, useRouter } from 'vue-router';
import { count as formatCount } from '../../base/figures.ts';
import { useForm } from '../../base/form.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import MoreRows from '../../base/parts/MoreRows.vue';
import { toQueryString, type Page } from '../../base/query.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { saveSheet } from '../file.ts';
import type { ListQuery } from '../pages.ts';
import { DESK_TEXTS } from '../words.ts';

/** The labels of a filter's values. The first one is the default. */
type Choices = Readonly<Record<string, Bilingual>>;

const {
  page,
  states = {},
  orders = {},
  sheet,
} = defineProps<{
  page: (toQueryString: ListQuery) => Promise<Page<Row> & { readonly count?: number }>;
  /** The placeholder of the search field. Leave it empty to hide the field. */
  search?: string;
  states?: Choices;
  orders?: Choices;
  /** What to say if there are no rows. For more than a sentence, use the `none` slot. */
  empty?: Bilingual;
  /** The URL and file name for the .xlsx export. */
  sheet?: {
    readonly path: string;
    readonly name: string;
    /** Additional filters. */
    readonly query?: Readonly<Record<string, string>>;
  };
}>();
defineSlots<{
  default(given: { rows: readonly Row[] }): unknown;
  none?(): unknown;
  /** Extra controls after the filters. */
  more?(): unknown;
}>();

const route = useRoute();
const router = useRouter();
const param = (name: string, fallback = ''): string => String(route.query[name] ?? fallback);
const searchText = ref(param('q'));
const filters = computed(() => {
  const q = param('q');
  const state = param('state', Object.keys(states)[0]);
  const order = param('order', Object.keys(orders)[0]);
  return { ...(q && { q }), ...(state && { state }), ...(order && { order }) };
});
const setFilter = (name: string, value: string): Promise<unknown> =>
  router.replace({ query: { ...route.query, [name]: value || undefined } });

const total = ref<number>();
async function load(cursor: string | undefined): Promise<Page<Row>> {
  const response = await page({ ...filters.value, ...(cursor ? { cursor } : { count: true }) });
  if (response.count !== undefined) total.value = response.count;
  return response;
}

const { sending: saving, problem, send } = useForm();
const save = (): Promise<void> =>
  send(async () => {
    if (sheet) await saveSheet(sheet.path + toQueryString({ ...sheet.query, ...filters.value }), sheet.name);
  });

const TEXTS = {
  find: bilingual('查找', 'Find'),
  state: bilingual('显示', 'Show'),
  order: bilingual('排序', 'Sort by'),
  none: bilingual('没有符合的内容。', 'No results.'),
};
const totalLabel = computed(() =>
  bilingual(`共 ${formatCount(total.value ?? 0)} 条`, `${formatCount(total.value ?? 0)} in total`),
);
</script>

<template>
  <div class="card listing">
    <form class="filters" role="search" @submit.prevent="setFilter('q', searchText.trim())">
      <template v-if="search">
        <input
          v-model="searchText"
          type="search"
          :placeholder="search"
          :aria-label="search"
          maxlength="60"
          @search="setFilter('q', searchText.trim())"
        />
        <button type="submit" class="small-button">{{ t(TEXTS.find) }}</button>
      </template>
      <template v-for="(choices, filter) in { state: states, order: orders }" :key="filter">
        <select
          v-if="Object.keys(choices).length > 1"
          :value="filters[filter]"
          :aria-label="t(TEXTS[filter])"
          @change="setFilter(filter, ($event.target as HTMLSelectElement).value)"
        >
          <option v-for="(name, value) in choices" :key="value" :value="value">{{ t(name) }}</option>
        </select>
      </template>
      <slot name="more" />
      <span v-if="total !== undefined" class="soft small" role="status">{{ t(totalLabel) }}</span>
      <button v-if="sheet" type="button" class="small-button save" :disabled="saving" @click="save">
        <AppIcon :icon="Download" />{{ t(DESK_TEXTS.saveSheet) }}
      </button>
    </form>
    <p v-if="problem" class="panel bad" role="alert">{{ problem.message }}</p>
    <MoreRows :key="JSON.stringify(filters)" :page="load">
      <template #default="{ rows }"><slot :rows="rows" /></template>
      <template #none>
        <slot name="none"><p class="empty">{{ t(empty ?? TEXTS.none) }}</p></slot>
      </template>
    </MoreRows>
  </div>
</template>
