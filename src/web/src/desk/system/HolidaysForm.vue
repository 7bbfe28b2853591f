<script setup lang="ts">
/** A form for one year's holidays and make-up working days, in the order of the State Council's notice. */
import { useForm } from '../../base/form.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import type { Schema } from '../../base/query.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { api } from '../client.ts';
import { useDraft } from '../draft.ts';
import { DESK_TEXTS, labelled } from '../words.ts';
import './system.css';

const { year, entered } = defineProps<{
  year: number;
  entered: Schema<'HolidayYear'> | undefined;
  mayCancel: boolean;
}>();
const emit = defineEmits<{ saved: [year: number]; cancel: [] }>();

const FESTIVALS = [
  bilingual('元旦', 'New Year’s Day'),
  bilingual('春节', 'Spring Festival'),
  bilingual('清明节', 'Qingming'),
  bilingual('劳动节', 'Labour Day'),
  bilingual('端午节', 'Dragon Boat Festival'),
  bilingual('中秋节', 'Mid-Autumn Festival'),
  bilingual('国庆节', 'National Day'),
];
const TEXTS = {
  from: bilingual('第一天', 'first day'),
  to: bilingual('最后一天', 'last day'),
  until: bilingual('至', 'to'),
  together: bilingual(
    '中秋节和国庆节连在一起放假的，两行填一样的日期。',
    'If the Mid-Autumn Festival and National Day are combined, enter the same dates in both rows.',
  ),
  worked: bilingual('调休上班的周六、周日', 'Working Saturdays and Sundays'),
  addDay: bilingual('再加一天', 'Add a day'),
  effect: bilingual(
    '名册还没有公示的表决会用上；已经公示的表决，期限不变。',
    'This applies to polls whose roll has not been published yet. Other polls keep their deadlines.',
  ),
  save: bilingual('保存放假安排', 'Save the holidays'),
};
const nameOf = (name: string): Bilingual => FESTIVALS.find(({ zh }) => zh === name) ?? bilingual(name, name);
/** Most years have five to seven make-up working days. */
const USUAL_WORKED_DAYS = 6;

const { fields, clear } = useDraft(`holidays/${year}`, {
  holidays: entered?.holidays ?? FESTIVALS.map(({ zh }) => ({ name: zh, from: '', to: '' })),
  worked: entered?.working_weekends ?? Array.from({ length: USUAL_WORKED_DAYS }, () => ''),
});
const earliest = `${year - 1}-12-24`;
const latest = `${year}-12-31`;

const { sending, problem, wrong, key, send } = useForm();
const findHolidayError = (index: number): string | undefined =>
  wrong[`holidays/${index}/from`] ?? wrong[`holidays/${index}/to`];
const save = (): Promise<void> =>
  send(async () => {
    const body = { year, holidays: fields.holidays, working_weekends: fields.worked.filter(Boolean) };
    await api.POST('/api/v1/system/holidays', { headers: key(body), body });
    clear();
    emit('saved', year);
  });
</script>

<template>
  <form @submit.prevent="save">
    <div class="grid halves">
      <div>
        <div
          v-for="(holiday, index) in fields.holidays"
          :key="index"
          class="field moment holiday"
          :class="{ wrong: findHolidayError(index) }"
        >
          <b>{{ t(nameOf(holiday.name)) }}</b>
          <input
            v-model="holiday.from"
            type="date"
            required
            :min="earliest"
            :max="latest"
            :aria-label="t(labelled(nameOf(holiday.name), TEXTS.from))"
          />
          <span>{{ t(TEXTS.until) }}</span>
          <input
            v-model="holiday.to"
            type="date"
            required
            :min="earliest"
            :max="latest"
            :aria-label="t(labelled(nameOf(holiday.name), TEXTS.to))"
          />
          <p v-if="findHolidayError(index)" class="complaint">✗ {{ findHolidayError(index) }}</p>
        </div>
        <p class="hint">{{ t(TEXTS.together) }}</p>
      </div>
      <fieldset class="field moment worked-days">
        <legend>{{ t(TEXTS.worked) }}</legend>
        <input
          v-for="(_, index) in fields.worked"
          :key="index"
          v-model="fields.worked[index]"
          type="date"
          :min="earliest"
          :max="latest"
          :aria-label="`${t(TEXTS.worked)} ${index + 1}`"
        />
        <button type="button" class="small-button" @click="fields.worked.push('')">+ {{ t(TEXTS.addDay) }}</button>
      </fieldset>
    </div>
    <FormProblem :problem="problem" />
    <div class="actions">
      <button class="button main" :disabled="sending">{{ t(TEXTS.save) }}</button>
      <button v-if="mayCancel" type="button" class="button" @click="emit('cancel')">{{ t(DESK_TEXTS.cancel) }}</button>
      <span class="soft small">{{ t(TEXTS.effect) }}</span>
    </div>
  </form>
</template>
