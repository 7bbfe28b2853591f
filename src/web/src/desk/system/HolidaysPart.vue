<script setup lang="ts">
/** Manages public holidays by year. The section is collapsed unless the next year's holidays are due. */
import { CalendarDays } from 'lucide';
import { computed, ref } from 'vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import { useQuery } from '../../base/query.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { api } from '../client.ts';
import { tell } from '../told.ts';
import HolidaysForm from './HolidaysForm.vue';

const emit = defineEmits<{ changed: [] }>();
const years = useQuery(() => api.GET('/api/v1/system/holidays'));
const chosenYear = ref<number>();
const formYear = computed(() => chosenYear.value ?? (years.value?.is_due ? years.value.missing_year : undefined));
const entered = computed(() => years.value?.entered.find(({ year }) => year === formYear.value));

const TEXTS = {
  heading: bilingual('放假安排', 'Holidays'),
  why: bilingual(
    '期限的最后一天遇到节假日要顺延。国务院办公厅每年 11 月在中国政府网公布下一年的安排，请照着录入。',
    'Deadlines that fall on a holiday are extended. Copy the dates from the State Council’s notice, published each November at gov.cn (in Chinese).',
  ),
};
const formatEntryLabel = (year: number): Bilingual =>
  bilingual(`录入 ${year} 年的放假安排`, `Enter holidays for ${year}`);
const formatEditLabel = (year: number): Bilingual =>
  bilingual(`更正 ${year} 年的放假安排`, `Edit holidays for ${year}`);
const describeCoverage = (missing: number): Bilingual =>
  bilingual(`已有到 ${missing - 1} 年的`, `available through ${missing - 1}`);

async function finish(year: number): Promise<void> {
  tell(bilingual(`${year} 年的放假安排已保存。`, `Holidays for ${year} saved.`));
  await years.again();
  chosenYear.value = undefined;
  emit('changed');
}
</script>

<template>
  <template v-if="years.value">
    <section v-if="formYear !== undefined" class="card holidays">
      <h2>{{ t(entered ? formatEditLabel(formYear) : formatEntryLabel(formYear)) }}</h2>
      <p class="soft">{{ t(TEXTS.why) }}</p>
      <HolidaysForm
        :key="formYear"
        :year="formYear"
        :entered="entered"
        :may-cancel="chosenYear !== undefined"
        @saved="finish"
        @cancel="chosenYear = undefined"
      />
    </section>
    <FoldPart
      v-if="chosenYear === undefined && (!years.value.is_due || years.value.entered.length > 0)"
      :title="t(TEXTS.heading)"
      :hint="t(describeCoverage(years.value.missing_year))"
      :icon="CalendarDays"
    >
      <p>{{ t(TEXTS.why) }}</p>
      <button
        v-for="{ year } in years.value.entered"
        :key="year"
        type="button"
        class="button"
        @click="chosenYear = year"
      >
        {{ t(formatEditLabel(year)) }}
      </button>
      <button v-if="!years.value.is_due" type="button" class="button" @click="chosenYear = years.value.missing_year">
        {{ t(formatEntryLabel(years.value.missing_year)) }}
      </button>
    </FoldPart>
  </template>
</template>
