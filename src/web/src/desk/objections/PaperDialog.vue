<script setup lang="ts">
/** Enters an objection that was handed in on paper. It uses the public endpoint, so it is numbered like any other. */
import { reactive } from 'vue';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import { emptyStatement, readStatement } from '../../public/objections/statement.ts';
import StatementFields from '../../public/objections/StatementFields.vue';
import { ABOUT } from '../../public/objections/words.ts';
import { api, read } from '../client.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import { W } from '../words.ts';
import { ON_PAPER, T } from './words.ts';

const { poll } = defineProps<{ poll: string }>();
const emit = defineEmits<{ close: []; done: [number: number] }>();
const fields = reactive({ about: '', ...emptyStatement() });
const { sending, problem, wrong, key, send } = useForm();

const submit = (): Promise<void> =>
  send(async () => {
    const body = { about: fields.about, ...readStatement(fields) };
    const { number } = await read(
      api.POST('/api/v1/public/polls/{poll}/objections', { params: { path: { poll } }, headers: key(body), body }),
    );
    emit('done', number);
  });
</script>

<template>
  <DialogFrame :heading="say(T.enter)" :hint="say(T.enterHint)" @close="$emit('close')">
    <form novalidate @submit.prevent="submit">
      <ChoiceField
        v-model="fields.about"
        class="inline"
        :label="say(T.enterAbout)"
        :choices="Object.entries(ABOUT).map(([value, name]) => ({ value, name: say(name) }))"
        :wrong="wrong['about'] ?? ''"
      />
      <StatementFields :model-value="fields" :words="ON_PAPER" :wrong="wrong" />
      <FormProblem :problem="problem" />
      <div class="actions">
        <button type="submit" class="button main" :disabled="sending">{{ say(T.enterSave) }}</button>
        <button type="button" class="button" @click="$emit('close')">{{ say(W.cancel) }}</button>
      </div>
    </form>
  </DialogFrame>
</template>
