<script setup lang="ts">
/** Manages public holidays by year. The section is collapsed unless the next year's holidays are due. */
import { CalendarDays } from 'lucide';
import { computed, ref } from 'vue';
import { said, type Said } from '../../audit/said.ts';
import { ask } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import { api, read } from '../client.ts';
import { tell } from '../told.ts';
import HolidaysForm from './HolidaysForm.vue';

const emit = defineEmits<{ changed: [] }>();
const years = ask(() => read(api.GET('/api/v1/system/holidays')));
const chosenYear = ref<number>();
const formYear = computed(() => chosenYear.value ?? (years.value?.is_due ? years.value.missing_year : undefined));
const entered = computed(() => years.value?.entered.find(({ year }) => year === formYear.value));

const T = {
  heading: said('放假安排', 'Holidays'),
  why: said(
    '期限的最后一天遇到节假日要顺延。国务院办公厅每年 11 月在中国政府网公布下一年的安排，请照着录入。',
    'Deadlines that fall on a holiday are extended. Copy the dates from the State Council’s notice, published each November at gov.cn (in Chinese).',
  ),
};
const formatEntryLabel = (year: number): Said => said(`录入 ${year} 年的放假安排`, `Enter holidays for ${year}`);
const formatEditLabel = (year: number): Said => said(`更正 ${year} 年的放假安排`, `Edit holidays for ${year}`);
const describeCoverage = (missing: number): Said =>
  said(`已有到 ${missing - 1} 年的`, `available through ${missing - 1}`);

async function finish(year: number): Promise<void> {
  tell(said(`${year} 年的放假安排已保存。`, `Holidays for ${year} saved.`));
  await years.again();
  chosenYear.value = undefined;
  emit('changed');
}
</script>

<template>
  <template v-if="years.value">
    <section v-if="formYear !== undefined" class="card holidays">
      <h2>{{ say(entered ? formatEditLabel(formYear) : formatEntryLabel(formYear)) }}</h2>
      <p class="soft">{{ say(T.why) }}</p>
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
      :title="say(T.heading)"
      :hint="say(describeCoverage(years.value.missing_year))"
      :icon="CalendarDays"
    >
      <p>{{ say(T.why) }}</p>
      <button
        v-for="{ year } in years.value.entered"
        :key="year"
        type="button"
        class="button"
        @click="chosenYear = year"
        >{{
          say(formatEditLabel(year))
        }}</button
      >
      <button v-if="!years.value.is_due" type="button" class="button" @click="chosenYear = years.value.missing_year">{{
        say(formatEntryLabel(years.value.missing_year))
      }}</button>
    </FoldPart>
  </template>
</template>
