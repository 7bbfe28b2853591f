<script setup lang="ts">
/** Prints notices for all their locations in one job, and says how much paper that takes. */
import { computed, shallowRef } from 'vue';
import { findPart } from '../../base/notice.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import { useQuery, type Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { api } from '../client.ts';
import SheetView from '../parts/SheetView.vue';
import { describeMainBoard, describeSheets, TEXTS as BOARD_TEXTS } from './board-words.ts';
import { countSheets } from './count-sheets.ts';
import { TEXTS } from './words.ts';

const { community, notices, main, printsAtOnce } = defineProps<{
  community: string;
  notices: readonly Schema<'Notice'>[];
  /** Whether printing is the next step. */
  main: boolean;
  printsAtOnce?: boolean;
}>();
const title = computed(() => notices.map(({ parts }) => findPart(parts, 'title')).join('、'));
const hasSeveralBoards = computed(() => notices.some(({ places }) => places.length > 1));
const mainPlace = computed(
  () => notices.find(({ parts, places }) => places.length > 1 && findPart(parts, 'annexes') !== '')?.main_place,
);

async function readSheets(boards: boolean): Promise<string> {
  const sheets = notices.map(({ id, poll }) => {
    const params = { path: { community, poll, notice: id }, query: { boards } };
    return api.GET('/api/v1/communities/{community}/polls/{poll}/notices/{notice}/sheet', { params, parseAs: 'text' });
  });
  // An HTML parser puts the pages of consecutive documents into one body, so this is one print job.
  return (await Promise.all(sheets)).join('');
}

// Once posting has begun, this screen is mostly opened on phones, which need not load the whole printout.
const sheetCount = useQuery(async () => (main ? countSheets(await readSheets(true)) : undefined));

const html = shallowRef<string>();
const [show, { sending, problem }] = useAction(async (boards: boolean) => {
  html.value = await readSheets(boards);
});

if (printsAtOnce) void show(true);
</script>

<template>
  <p>
    <strong v-if="sheetCount.value">{{ t(describeSheets(sheetCount.value)) }}</strong>
    {{ t(BOARD_TEXTS.everyBoard) }}
  </p>
  <p v-if="mainPlace">{{ t(describeMainBoard(mainPlace)) }}</p>
  <FormProblem :problem="problem" />
  <button type="button" class="button" :class="{ main }" :disabled="sending" @click="show(true)">
    {{ t(TEXTS.print) }}
  </button>
  <button v-if="hasSeveralBoards" type="button" class="button" :disabled="sending" @click="show(false)">
    {{ t(BOARD_TEXTS.printFull) }}
  </button>
  <SheetView v-if="html" :html="html" :name="title" prints-at-once @close="html = undefined" />
</template>
