<script setup lang="ts">
/** Filters the homes, and acts on one of them or on a selection. The filter is in the URL. */
import { computed, ref, shallowRef, useTemplateRef, watch } from 'vue';
import { useRoute, useRouter } from 'vue-router';
import { useForm } from '../../base/form.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import { useQuery, type Page, type Schema } from '../../base/query.ts';
import { isSameStair, type Stairwell } from '../../doors/stairs.ts';
import { t } from '../../i18n/index.ts';
import { nameStair } from '../words.ts';
import HomeDialog from './HomeDialog.vue';
import { readHomes, readPage, type Filter, type Home, type HomesQuery, type ListContext } from './homes.ts';
import HomeTable from './HomeTable.vue';
import ListMenu from './ListMenu.vue';
import { useSelection } from './selection.ts';
import SelectionBar from './SelectionBar.vue';
import StateFilter from './StateFilter.vue';
import StubForm from './StubForm.vue';
import { HIDDEN_PARTICIPATION, TEXTS } from './words.ts';

const { context } = defineProps<{ context: ListContext; details: Schema<'Poll'> }>();
const emit = defineEmits<{ changed: [] }>();

const PAGE_SIZE = 100;
const FILTER_NAMES = ['q', 'state', 'mark', 'building', 'stair'];

const { path } = context;
const route = useRoute();
const router = useRouter();
const ownPath = route.path;

// The server checks the values.
const filter = computed<Filter>(() =>
  Object.fromEntries(FILTER_NAMES.flatMap((name) => (route.query[name] ? [[name, String(route.query[name])]] : []))),
);
const setFilter = (change: Readonly<Record<string, string | undefined>>): Promise<unknown> =>
  router.replace({ query: { ...route.query, ...change } });

const searchText = ref(filter.value.q ?? '');
watch(
  () => filter.value.q,
  (q) => (searchText.value = q ?? ''),
);
const search = (): Promise<unknown> => setFilter({ q: searchText.value.trim() || undefined });

const stairIndex = computed({
  get: () => {
    const { building = '', stair = '' } = filter.value;
    return context.summary.stairs.findIndex((one) => isSameStair(one, { building, stair }));
  },
  set: (index) => {
    const { building, stair } = context.summary.stairs[index] ?? {};
    void setFilter({ building: building || undefined, stair: stair || undefined });
  },
});

const selection = useSelection(path.poll);
const { problem, send } = useForm();

/** Loads take turns, so that a quick second click is not dropped. */
const pendingLoads = ref(0);
const isLoading = computed(() => pendingLoads.value > 0);
let queue = Promise.resolve();
function load(task: () => Promise<void>): void {
  pendingLoads.value += 1;
  queue = queue.then(async () => {
    await send(task);
    pendingLoads.value -= 1;
  });
}

let pageCount = 1;
const rowsQuery = useQuery(async (): Promise<Page<Home>> => {
  const query = { ...filter.value, limit: PAGE_SIZE };
  let rows = await readPage(path, query);
  for (let loaded = 1; rows.next && loaded < pageCount; loaded += 1) rows = await addPage(rows, query);

  selection.update(rows.items);
  return rows;
});

async function addPage(rows: Page<Home>, query: HomesQuery): Promise<Page<Home>> {
  const page = await readPage(path, { ...query, ...(rows.next && { cursor: rows.next }) });
  return { ...page, items: [...rows.items, ...page.items] };
}

const showMore = (): void =>
  load(async () => {
    const shown = rowsQuery.value;
    const rows = shown && (await addPage(shown, { ...filter.value, limit: PAGE_SIZE }));
    if (rowsQuery.value !== shown || rowsQuery.waiting) return;

    pageCount += 1;
    rowsQuery.value = rows;
  });

const scroller = useTemplateRef<HTMLElement>('scroller');
watch(
  () => JSON.stringify(filter.value),
  async () => {
    // The query also changes when the user leaves.
    if (route.path !== ownPath) return;

    pageCount = 1;
    // Nobody must select the previous filter's rows by mistake.
    rowsQuery.value = undefined;
    await rowsQuery.again();
    scroller.value?.scrollTo(0, 0);
  },
);

/** Selects or clears every home that the filter finds, in one stairwell or in all. */
function selectGroup(stairwell: Stairwell | undefined, isSelected: boolean): void {
  const isInGroup = (home: Home): boolean => !stairwell || isSameStair(home, stairwell);
  const { items = [], next } = rowsQuery.value ?? {};
  selection.set(items.filter(isInGroup), isSelected);

  const last = items[items.length - 1];
  if (!next || !last || !isInGroup(last)) return;

  const place = stairwell?.building ? { building: stairwell.building } : {};
  load(async () => selection.set((await readHomes(path, { ...filter.value, ...place })).filter(isInGroup), isSelected));
}

/** A tick list has every flat, so each one can be marked in its own stairwell. */
const furtherFlats = computed(() => {
  const { shared_flats: flats, shared_done: done } = context.summary;
  const { q, mark, state = 'open' } = filter.value;
  if (q || mark || state !== 'open' || !context.mayTick) return [];

  return flats.filter(
    ({ number, is_main: isMain, address, others: [main = address] }) =>
      !isMain && !isSameStair(address, main) && !(filter.value.state && done.includes(number)),
  );
});

const selectOwner = ({ number, others: [main] }: Schema<'VoterFlat'>, isSelected: boolean): void =>
  load(async () => {
    const neighbours = await readHomes(path, main?.building ? { building: main.building } : {});
    const owners = neighbours.filter((home) => home.number === number);
    selection.set(owners, isSelected);
  });

load(async () => {
  const { summary, mayPrint } = context;
  const isUnfiltered = Object.keys(filter.value).length === 0;
  if (selection.isIncomplete()) selection.update(await readHomes(path, {}));
  else if (mayPrint && summary.paper_only && summary.to_print.length > 0 && isUnfiltered)
    selection.set(await readHomes(path, { action: 'print_paper' }), true);
});

async function refresh(): Promise<void> {
  emit('changed');
  await rowsQuery.again();
}

const isScanning = ref(false);
const bar = useTemplateRef<{ act(home: Home): void }>('bar');
const opened = shallowRef<{ readonly home: Home; readonly isCalling: boolean }>();

function act(home: Home): void {
  if (['print_paper', 'tick', 'deliver_slip'].includes(home.action ?? '')) bar.value?.act(home);
  else opened.value = { home, isCalling: home.action === 'call' };
}
</script>

<template>
  <ListMenu :context="context" :filter="filter" @scan="isScanning = true" @changed="refresh" />
  <StubForm v-if="isScanning" :path="path" :refresh="refresh" @close="isScanning = false" />
  <div class="home-list">
    <StateFilter :summary="context.summary" :filter="filter" />
    <section class="card home-rows" :aria-busy="isLoading">
      <form class="filters" role="search" @submit.prevent="search">
        <input
          v-model="searchText"
          type="search"
          :placeholder="t(TEXTS.search)"
          :aria-label="t(TEXTS.search)"
          maxlength="60"
          @search="search"
        />
        <button type="submit" class="small-button">{{ t(TEXTS.find) }}</button>
        <select v-if="context.summary.stairs.length > 1" v-model="stairIndex" :aria-label="t(TEXTS.stairwell)">
          <option :value="-1">{{ t(TEXTS.allStairwells) }}</option>
          <option v-for="(stair, index) in context.summary.stairs" :key="index" :value="index">
            {{ t(nameStair(stair)) }}
          </option>
        </select>
        <label class="row">
          <input
            type="checkbox"
            :checked="filter.mark === 'away'"
            @change="setFilter({ mark: filter.mark === 'away' ? undefined : 'away' })"
          />
          {{ t(TEXTS.onlyAway) }}
        </label>
        <span v-if="context.summary.participation !== 'shown'" class="soft small">
          {{ t(HIDDEN_PARTICIPATION[context.summary.participation]) }}
        </span>
      </form>
      <FormProblem :problem="problem" />
      <div ref="scroller" class="rows">
        <AskedPart v-slot="{ value: { items, next } }" :asked="rowsQuery">
          <p v-if="items.length === 0" class="empty">{{ t(TEXTS.none) }}</p>
          <HomeTable
            v-else
            :context="context"
            :homes="items"
            :selection="selection"
            :further-flats="furtherFlats"
            @select-group="selectGroup"
            @select-owner="selectOwner"
            @open="opened = { home: $event, isCalling: false }"
            @act="act"
          />
          <button v-if="next" type="button" class="button" @click="showMore">{{ t(TEXTS.more) }}</button>
        </AskedPart>
      </div>
      <SelectionBar
        ref="bar"
        :context="context"
        :details="details"
        :selection="selection"
        :is-incomplete="isLoading"
        @changed="refresh"
      />
    </section>
  </div>
  <HomeDialog v-if="opened" v-bind="opened" :context="context" :refresh="refresh" @close="opened = undefined" />
</template>
