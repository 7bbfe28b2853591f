<script setup lang="ts" generic="Row">
/**
 * A list with its search, filter, number of rows and way into a spreadsheet. What is chosen stands in the address, so
 * that it is still there after a look at one row, and can be sent to a colleague.
 */
import { Download } from 'lucide';
import { computed, ref } from 'vue';
import { useRoute, useRouter } from 'vue-router';
import { said } from '../../audit/said.ts';
import { query, type Page } from '../../base/asked.ts';
import { count as written } from '../../base/figures.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import MoreRows from '../../base/parts/MoreRows.vue';
import { saveSheet } from '../file.ts';
import type { ListQuery } from '../pages.ts';
import { W } from '../words.ts';

export type { ListQuery };

interface Choice {
  readonly value: string;
  readonly name: string;
}

const {
  page,
  search = '',
  states = [],
  orders = [],
  sheet,
} = defineProps<{
  page: (query: ListQuery) => Promise<Page<Row> & { readonly count?: number }>;
  /** What can be searched for, e.g. `房号或姓名`; empty if nothing can. */
  search?: string;
  /** Filters; the first one holds unless another is chosen. */
  states?: readonly Choice[];
  orders?: readonly Choice[];
  /** The list's address, to save it as .xlsx, and the file's name. */
  sheet?: {
    readonly path: string;
    readonly name: string /** Further filters. */;
    readonly query?: Readonly<Record<string, string>>;
  };
}>();
defineSlots<{
  default(given: { rows: readonly Row[] }): unknown;
  none?(): unknown /** Behind the filters. */;
  more?(): unknown;
}>();

const route = useRoute();
const router = useRouter();
const param = (name: string, usual = ''): string => String(route.query[name] ?? usual);
const typed = ref(param('q'));
const chosen = computed(() => {
  const [q, state, order] = [param('q'), param('state', states[0]?.value), param('order', orders[0]?.value)];
  return { ...(q && { q }), ...(state && { state }), ...(order && { order }) };
});
const change = (name: string, value: string): Promise<unknown> =>
  router.replace({ query: { ...route.query, [name]: value || undefined } });

const total = ref<number>();
async function load(cursor: string | undefined): Promise<Page<Row>> {
  const read = await page({ ...chosen.value, ...(cursor ? { cursor } : { count: true }) });
  if (read.count !== undefined) total.value = read.count;
  return read;
}

const { sending: saving, problem, send } = useForm();
const save = (): Promise<void> =>
  send(async () => {
    if (sheet) await saveSheet(sheet.path + query({ ...sheet.query, ...chosen.value }), sheet.name);
  });
const T = {
  find: said('查找', 'Find'),
  show: said('显示', 'Show'),
  order: said('排序', 'Order'),
  none: said('没有符合的内容。', 'Nothing fits.'),
};
const ALL = computed(() => said(`共 ${written(total.value ?? 0)} 条`, `${written(total.value ?? 0)} in all`));
</script>

<template>
  <div class="card listing">
    <form class="filters" role="search" @submit.prevent="change('q', typed.trim())">
      <template v-if="search">
        <input
          v-model="typed"
          type="search"
          :placeholder="search"
          :aria-label="search"
          maxlength="60"
          @search="change('q', typed.trim())"
        />
        <button type="submit" class="small-button">{{ say(T.find) }}</button>
      </template>
      <select
        v-if="states.length > 1"
        :value="chosen.state"
        :aria-label="say(T.show)"
        @change="change('state', ($event.target as HTMLSelectElement).value)"
      >
        <option v-for="own in states" :key="own.value" :value="own.value">{{ own.name }}</option>
      </select>
      <select
        v-if="orders.length > 1"
        :value="chosen.order"
        :aria-label="say(T.order)"
        @change="change('order', ($event.target as HTMLSelectElement).value)"
      >
        <option v-for="own in orders" :key="own.value" :value="own.value">{{ own.name }}</option>
      </select>
      <slot name="more" />
      <span v-if="total !== undefined" class="soft small" role="status">{{ say(ALL) }}</span>
      <button v-if="sheet" type="button" class="small-button save" :disabled="saving" @click="save"
        ><AppIcon :icon="Download" />{{ say(W.saveSheet) }}</button
      >
    </form>
    <p v-if="problem" class="panel bad" role="alert">{{ problem.message }}</p>
    <MoreRows :key="JSON.stringify(chosen)" :page="load">
      <template #default="{ rows }"><slot :rows="rows" /></template>
      <template #none
        ><slot name="none"><p class="empty">{{ say(T.none) }}</p></slot></template
      >
    </MoreRows>
  </div>
</template>
