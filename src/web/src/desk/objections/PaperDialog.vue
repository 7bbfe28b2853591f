<script setup lang="ts">
/** Enters an objection that was handed in on paper. It uses the public endpoint, so it is numbered like any other. */
import { reactive } from 'vue';
import type { Form } from '../../base/form.ts';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import { toChoices } from '../../base/parts/choices.ts';
import { t } from '../../i18n/index.ts';
import { emptyStatement, readStatement } from '../../public/objections/statement.ts';
import StatementFields from '../../public/objections/StatementFields.vue';
import { ABOUT } from '../../public/objections/words.ts';
import { api } from '../client.ts';
import FormDialog from '../parts/FormDialog.vue';
import { ON_PAPER, TEXTS } from './words.ts';

const { poll } = defineProps<{ poll: string }>();
const emit = defineEmits<{ done: [number: number] }>();
const fields = reactive({ about: '', ...emptyStatement() });

async function submit(key: Form['key']): Promise<void> {
  const body = { about: fields.about, ...readStatement(fields) };
  const { number } = await api.POST('/api/v1/public/polls/{poll}/objections', {
    params: { path: { poll } },
    headers: key(body),
    body,
  });
  emit('done', number);
}
</script>

<template>
  <FormDialog
    v-slot="{ wrong }"
    :heading="t(TEXTS.enter)"
    :hint="t(TEXTS.enterHint)"
    :submit="submit"
    :button="t(TEXTS.enterSave)"
    novalidate
    problem-below
  >
    <ChoiceField
      v-model="fields.about"
      class="inline"
      :label="t(TEXTS.enterAbout)"
      :choices="toChoices(ABOUT)"
      :wrong="wrong['about'] ?? ''"
    />
    <StatementFields :model-value="fields" :words="ON_PAPER" :wrong="wrong" />
  </FormDialog>
</template>
