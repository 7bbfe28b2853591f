<script setup lang="ts">
/** A table of objections. The J and K keys move the selection, and Enter opens it. */
import { computed, ref } from 'vue';
import { t, type Bilingual } from '../../i18n/index.ts';
import { ABOUT, DECISIONS, W as OBJECTION_TEXTS } from '../../public/objections/words.ts';
import { day } from '../calendar.ts';
import { useKeys } from '../keys.ts';
import { loadAnswers } from '../news/load.ts';
import NewsButton from '../news/NewsButton.vue';
import { usesKeyboard } from '../parts/keyboard.ts';
import ListTable from '../parts/ListTable.vue';
import type { Objection } from './answer.ts';
import { TEXTS } from './words.ts';

const { rows, canAnswer } = defineProps<{
  poll: string;
  rows: readonly Objection[];
  /** The deadline for answering open objections. */
  until: Bilingual;
  /** Whether the user can answer objections. */
  canAnswer: boolean;
}>();
const emit = defineEmits<{ open: [Objection] }>();

const selectedIndex = ref(0);
const moveSelection = (offset: number): void => {
  selectedIndex.value = Math.min(Math.max(selectedIndex.value + offset, 0), rows.length - 1);
};
useKeys({
  j: () => moveSelection(1),
  k: () => moveSelection(-1),
  enter() {
    const row = rows[selectedIndex.value];
    if (row) emit('open', row);
  },
});

const actionLabel = (row: Objection): string =>
  t(!canAnswer || (row.withdrawn_at && !row.answer) ? TEXTS.read : row.answer ? TEXTS.again : TEXTS.open);
const hasSeveralRows = computed(() => rows.length > 1);
</script>

<template>
  <ListTable
    :headings="[
      TEXTS.number,
      TEXTS.about,
      TEXTS.by,
      TEXTS.at,
      rows[0]?.answer || rows[0]?.withdrawn_at ? TEXTS.answer : TEXTS.until,
      null,
    ]"
    :numbers="[TEXTS.number]"
  >
    <tr v-for="(row, index) in rows" :key="row.number" :class="{ chosen: usesKeyboard && index === selectedIndex }">
      <td class="number">{{ row.number }}</td>
      <td>{{ t(ABOUT[row.about] ?? TEXTS.about) }}</td>
      <td lang="zh-CN">{{ row.name }}</td>
      <td>{{ t(day(row.at)) }}</td>
      <td v-if="row.answer">
        <span class="tag">{{ t(DECISIONS[row.answer.decision] ?? TEXTS.answer) }}</span>
        {{ ' ' }}
        <span lang="zh-CN">{{ row.answer.summary }}</span>
      </td>
      <td v-else-if="row.withdrawn_at"><span class="tag">{{ t(OBJECTION_TEXTS.withdrawn) }}</span></td>
      <td v-else>{{ t(until) }} <span v-if="row.added_to" class="tag warn">{{ t(TEXTS.addedTo) }}</span></td>
      <td>
        <button
          type="button"
          class="small-button"
          @click="
            selectedIndex = index;
            emit('open', row);
          "
        >
          {{ actionLabel(row) }}
        </button>
        <NewsButton v-if="row.answer" :write="() => loadAnswers(poll, row.about)" :poll="poll" />
      </td>
    </tr>
  </ListTable>
  <p v-if="usesKeyboard && hasSeveralRows" class="hint minor">{{ t(TEXTS.next) }}</p>
</template>
