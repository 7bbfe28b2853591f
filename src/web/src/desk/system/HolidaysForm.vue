<script setup lang="ts">
/** A form for one year's holidays and make-up working days, in the order of the State Council's notice. */
import { said, type Said } from '../../audit/said.ts';
import type { Schema } from '../../base/asked.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import { api } from '../client.ts';
import { useDraft } from '../draft.ts';
import { labelled, W } from '../words.ts';
import './system.css';

const { year, entered } = defineProps<{
  year: number;
  entered: Schema<'HolidayYear'> | undefined;
  mayCancel: boolean;
}>();
const emit = defineEmits<{ saved: [year: number]; cancel: [] }>();

const FESTIVALS = [
  said('元旦', 'New Year’s Day'),
  said('春节', 'Spring Festival'),
  said('清明节', 'Qingming'),
  said('劳动节', 'Labour Day'),
  said('端午节', 'Dragon Boat Festival'),
  said('中秋节', 'Mid-Autumn Festival'),
  said('国庆节', 'National Day'),
];
const T = {
  from: said('第一天', 'first day'),
  to: said('最后一天', 'last day'),
  until: said('至', 'to'),
  together: said(
    '中秋节和国庆节连在一起放假的，两行填一样的日期。',
    'If the Mid-Autumn Festival and National Day are combined, enter the same dates in both rows.',
  ),
  worked: said('调休上班的周六、周日', 'Working Saturdays and Sundays'),
  addDay: said('再加一天', 'Add a day'),
  effect: said(
    '名册还没有公示的表决会用上；已经公示的表决，期限不变。',
    'This applies to polls whose roll has not been published yet. Other polls keep their deadlines.',
  ),
  save: said('保存放假安排', 'Save the holidays'),
};
const nameOf = (name: string): Said => FESTIVALS.find(({ zh }) => zh === name) ?? said(name, name);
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
          <b>{{ say(nameOf(holiday.name)) }}</b>
          <input
            v-model="holiday.from"
            type="date"
            required
            :min="earliest"
            :max="latest"
            :aria-label="say(labelled(nameOf(holiday.name), T.from))"
          />
          <span>{{ say(T.until) }}</span>
          <input
            v-model="holiday.to"
            type="date"
            required
            :min="earliest"
            :max="latest"
            :aria-label="say(labelled(nameOf(holiday.name), T.to))"
          />
          <p v-if="findHolidayError(index)" class="complaint">✗ {{ findHolidayError(index) }}</p>
        </div>
        <p class="hint">{{ say(T.together) }}</p>
      </div>
      <fieldset class="field moment worked-days">
        <legend>{{ say(T.worked) }}</legend>
        <input
          v-for="(_, index) in fields.worked"
          :key="index"
          v-model="fields.worked[index]"
          type="date"
          :min="earliest"
          :max="latest"
          :aria-label="`${say(T.worked)} ${index + 1}`"
        />
        <button type="button" class="small-button" @click="fields.worked.push('')">+ {{ say(T.addDay) }}</button>
      </fieldset>
    </div>
    <FormProblem :problem="problem" />
    <div class="actions">
      <button class="button main" :disabled="sending">{{ say(T.save) }}</button>
      <button v-if="mayCancel" type="button" class="button" @click="emit('cancel')">{{ say(W.cancel) }}</button>
      <span class="soft small">{{ say(T.effect) }}</span>
    </div>
  </form>
</template>
