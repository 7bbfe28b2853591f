<script setup lang="ts">
/**
 * Compares offers side by side. If the columns would be too narrow (many offers, long texts or large type), the offers
 * are stacked instead, because horizontal scrolling would hide some of them.
 */
import { computed, onBeforeUnmount, onMounted, ref, watch } from 'vue';
import { bilingual, langOf, t } from '../../i18n/index.ts';
import { fitSideBySide, listPoints, type Offer } from '../comparison.ts';
import { large } from '../size.ts';
import '../styles/offers.css';

const { columns, offers, shares } = defineProps<{
  columns: readonly string[];
  offers: readonly Offer[];
  /** The user's share of each offer, in fen. */
  shares?: readonly (number | undefined)[];
}>();
defineSlots<{
  /** The links to an offer's attachments. */
  annexes?(given: { offer: Offer }): unknown;
}>();

const table = ref<HTMLElement>();
/** The table's width in em. */
const width = ref(0);
function measure(): void {
  if (table.value) width.value = table.value.clientWidth / parseFloat(getComputedStyle(table.value).fontSize);
}
// Measure in the next frame, because a layout change alters the observed height.
const observer = new ResizeObserver(() => requestAnimationFrame(measure));
onMounted(() => {
  measure();
  if (table.value) observer.observe(table.value);
});
onBeforeUnmount(() => observer.disconnect());
watch(large, measure, { flush: 'post' });

const hasColumns = computed(() =>
  fitSideBySide(
    offers.map(({ name }) => name),
    width.value,
  ),
);
const isSideBySide = (texts: readonly string[]): boolean => hasColumns.value && fitSideBySide(texts, width.value);
const points = computed(() =>
  listPoints(columns, offers, shares).map((point) => ({ ...point, isSideBySide: isSideBySide(point.values.map(t)) })),
);
const titles = computed(() => offers.map(({ annexes = [] }) => annexes.map(({ title }) => title).join('\n')));
const hasHead = computed(
  () => points.value.some((point) => point.isSideBySide) || (titles.value.some(Boolean) && isSideBySide(titles.value)),
);
const TEXTS = { annexes: bilingual('附件', 'Attachments'), none: bilingual('没有', 'none') };
</script>

<template>
  <div ref="table" class="offer-table">
    <div v-if="hasHead" class="abreast offer-names" aria-hidden="true" lang="zh-CN">
      <b v-for="({ name }, index) in offers" :key="index">{{ name }}</b>
    </div>
    <ul v-if="points.length === 0 && !hasHead" lang="zh-CN">
      <li v-for="({ name }, index) in offers" :key="index">{{ name }}</li>
    </ul>
    <template v-for="(point, row) in points" :key="row">
      <p class="point" :lang="langOf(point.name)">{{ t(point.name) }}</p>
      <dl :class="{ abreast: point.isSideBySide, money: point.isMoney }">
        <div v-for="(value, index) in point.values" :key="index">
          <dt :class="{ unseen: point.isSideBySide }" lang="zh-CN">{{ offers[index]?.name }}</dt>
          <dd :lang="langOf(value)">{{ t(value) }}</dd>
        </div>
      </dl>
    </template>
    <template v-if="$slots['annexes'] && titles.some(Boolean)">
      <p class="point">{{ t(TEXTS.annexes) }}</p>
      <dl class="documents" :class="{ abreast: isSideBySide(titles) }">
        <div v-for="(offer, index) in offers" :key="index">
          <dt :class="{ unseen: isSideBySide(titles) }" lang="zh-CN">{{ offer.name }}</dt>
          <dd v-if="offer.annexes?.length"><slot name="annexes" :offer="offer" /></dd>
          <dd v-else>{{ t(TEXTS.none) }}</dd>
        </div>
      </dl>
    </template>
  </div>
</template>
