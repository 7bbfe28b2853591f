<script setup lang="ts">
/** A choice between offers: the comparison table, then equally sized answer boxes that repeat each offer's price. */
import { ChevronDown, Columns3 } from 'lucide';
import { computed } from 'vue';
import { choiceRuleSaid } from '../../base/choice.ts';
import { ESTIMATE, listPoints } from '../../base/comparison.ts';
import AnnexList from '../../base/parts/AnnexList.vue';
import AppIcon from '../../base/parts/AppIcon.vue';
import OfferTable from '../../base/parts/OfferTable.vue';
import { langOf, t } from '../../i18n/index.ts';
import { answerSaid, type Ask, type ChoiceItem } from '../asks.ts';
import { findShare } from '../shares.ts';
import { state } from '../voting.ts';
import { TEXTS } from './item-words.ts';
import { chooseByArrow, describeRadio } from './radios.ts';

const { ask, item } = defineProps<{ ask: Ask; item: ChoiceItem; picked: number }>();
defineEmits<{ choose: [index: number] }>();

const shares = computed(() => item.offers.map((_, offer) => findShare(state.session?.shares, ask, offer)));
const points = computed(() => listPoints(item.columns, item.offers, shares.value));
const isComparable = computed(() => points.value.length > 0 || item.offers.some(({ annexes }) => annexes));
/** Longer values appear only in the comparison, because they would be cut off or make every box tall. */
const MAX_SUMMARY_LENGTH = 24;
const brief = computed(() => {
  const money = points.value.filter(({ isMoney }) => isMoney);
  return money.length > 0
    ? money
    : points.value.slice(0, 1).filter(({ values }) => values.every(({ zh }) => zh.length <= MAX_SUMMARY_LENGTH));
});
const answers = computed(() =>
  ask.question.answers.map((answer, index) => ({
    words: answerSaid(answer),
    facts: brief.value.flatMap(({ name, values }) => values.slice(index, index + 1).map((value) => ({ name, value }))),
    meaning: [TEXTS.noneMeans, TEXTS.abstainMeans][index - item.offers.length],
  })),
);

/** Scrolls the opened comparison to the top of the screen. */
function scrollToComparison({ target }: Event): void {
  if (target instanceof HTMLDetailsElement && target.open) target.scrollIntoView();
}
</script>

<template>
  <details v-if="isComparable" class="compare" @toggle="scrollToComparison">
    <summary>
      <AppIcon :icon="Columns3" />
      <b class="grow">{{ t(TEXTS.compare(item.offers.length)) }}</b>
      <AppIcon :icon="ChevronDown" />
    </summary>
    <OfferTable :columns="item.columns" :offers="item.offers" :shares="shares">
      <template #annexes="{ offer }"><AnnexList :poll="state.poll?.id ?? ''" :annexes="offer.annexes" /></template>
    </OfferTable>
  </details>
  <div class="offers" role="radiogroup" :aria-label="ask.title" @keydown="chooseByArrow">
    <button
      v-for="({ words, facts, meaning }, index) in answers"
      :key="index"
      type="button"
      class="answer"
      :class="{ chosen: index === picked }"
      v-bind="describeRadio(index, picked)"
      @click="$emit('choose', index)"
    >
      <span class="mark" aria-hidden="true"></span>
      <span class="grow">
        <span class="words" :lang="langOf(words)">{{ t(words) }}</span>
        <span v-if="index === picked" class="told">{{ t(TEXTS.chosen) }}</span>
        <span v-for="({ name, value }, line) in facts" :key="line" class="meaning">
          <span :lang="langOf(name)">{{ t(name) }}</span> <b :lang="langOf(value)">{{ t(value) }}</b>
        </span>
        <span v-if="meaning" class="meaning">{{ t(meaning) }}</span>
      </span>
    </button>
  </div>
  <p class="small soft">{{ t(choiceRuleSaid(item.majority, state.poll?.follows !== undefined)) }}</p>
  <p v-if="shares.some((share) => share !== undefined)" class="small soft">{{ t(ESTIMATE) }}</p>
</template>
