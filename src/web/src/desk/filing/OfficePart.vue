<script setup lang="ts">
/** What was handed to the office, what it answered, and when. */
import { computed, ref, useId } from 'vue';
import type { Schema } from '../../base/asked.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import { serviceNow } from '../../base/service.ts';
import { day } from '../calendar.ts';
import { api } from '../client.ts';
import { useDraft } from '../draft.ts';
import { fromLocal, toLocal } from '../local-time.ts';
import FolderPart from '../parts/FolderPart.vue';
import ReasonDialog from '../roll/ReasonDialog.vue';
import FinishPart from './FinishPart.vue';
import { EVENTS, T, type OfficeEvent } from './words.ts';

const { community, poll, state, dealings, acts } = defineProps<{
  community: string;
  poll: string;
  state: string;
  dealings: readonly Schema<'DealingShown'>[];
  acts: boolean;
  /** How many the checklist has: the last step reads them again when that changes. */
  warnings: number;
}>();
const emit = defineEmits<{ changed: [] }>();
const [path, id] = [{ community, poll }, useId()];
const last = computed(() => dealings[dealings.length - 1]);
const { fields, clear } = useDraft<{ event: OfficeEvent | ''; text: string }>(`dealing/${poll}`, { event: '', text: '' });
const [office, date] = [ref(last.value?.office ?? ''), ref(toLocal(new Date(serviceNow()).toISOString()).day)];
const events = computed(() => Object.entries(EVENTS).map(([value, { name }]) => ({ value: value as OfficeEvent, name: say(name) })));

const { sending, problem, wrong, key, send } = useForm();
const record = (): Promise<void> =>
  send(async () => {
    const body = { ...fields, office: office.value, at: fromLocal({ day: date.value, minutes: 0 }) };
    await api.POST('/api/v1/communities/{community}/polls/{poll}/filing/dealings', { params: { path, header: key(body) }, body });
    clear();
    emit('changed');
  });
const removing = ref('');
async function remove(): Promise<void> {
  await api.DELETE('/api/v1/communities/{community}/polls/{poll}/filing/dealings/{dealing}', { params: { path: { ...path, dealing: removing.value } } });
  removing.value = '';
  emit('changed');
}
</script>

<template>
  <section class="card">
    <h2>{{ say(T.office) }}</h2>
    <ul class="lines">
      <li v-for="own in dealings" :key="own.id">
        {{ say(day(own.at)) }} <strong>{{ say(EVENTS[own.event as OfficeEvent].name) }}</strong> <span lang="zh-CN">{{ own.office }} {{ own.text }}</span>
        <button v-if="acts && state !== 'filed'" type="button" class="small-button apart" @click="removing = own.id">{{ say(T.remove) }}</button>
      </li>
    </ul>
    <FinishPart v-if="last?.event === 'accepted' && state === 'final'" :key="warnings" v-bind="path" @done="$emit('changed')" />
    <form v-if="acts" @submit.prevent="record">
      <ChoiceField v-model="fields.event" class="inline" :label="say(T.event)" :choices="events" />
      <template v-if="fields.event">
        <TextField v-model="office" :label="say(T.which)" :most="100" :wrong="wrong['office']" />
        <div class="field moment" :class="{ wrong: wrong['at'] }">
          <label :for="id">{{ say(T.day) }}</label>
          <input :id="id" v-model="date" type="date" required />
          <p v-if="wrong['at']" class="complaint">✗ {{ wrong['at'] }}</p>
        </div>
        <TextField
          v-model="fields.text"
          :label="say(EVENTS[fields.event].text)"
          :most="fields.event === 'asked' ? 60 : 1000"
          :optional="['handed_in', 'accepted'].includes(fields.event)"
          :wrong="wrong['text']"
        />
        <FormProblem :problem="problem" />
        <button type="submit" class="button main" :disabled="sending">{{ say(T.record) }}</button>
      </template>
    </form>
    <h3>{{ say(T.answer) }}</h3>
    <FolderPart v-bind="path" folder="answer" :name="say(T.answer)" />
  </section>
  <ReasonDialog
    v-if="removing"
    :heading="T.remove"
    :note="T.removeNote"
    :reasons="[{ value: 'mistake', name: T.remove }]"
    :name="T.remove"
    :act="remove"
    @close="removing = ''"
  />
</template>
