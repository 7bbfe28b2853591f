<script setup lang="ts">
/** Enters an issue or an objection for somebody who came in person or wrote on paper. Uses the public endpoint. */
import { reactive, ref } from 'vue';
import type { Form } from '../../base/form.ts';
import { formatIssueNumber, type PersonalDetail } from '../../community/issues/issue.ts';
import SharedDetailsField from '../../community/issues/SharedDetailsField.vue';
import { t } from '../../i18n/index.ts';
import { emptyStatement, readStatement } from '../../public/objections/statement.ts';
import StatementFields from '../../public/objections/StatementFields.vue';
import { api } from '../client.ts';
import { ON_PAPER, TEXTS as OBJECTION } from '../objections/words.ts';
import FormDialog from '../parts/FormDialog.vue';
import { tell } from '../told.ts';
import { labelled } from '../words.ts';
import { loadWork } from '../work.ts';
import { TEXTS } from './words.ts';

const { community, list = '' } = defineProps<{ community: string; list?: string }>();
const emit = defineEmits<{ close: []; done: [] }>();
const statement = reactive(emptyStatement());
const sharedDetails = ref<PersonalDetail[]>([]);

async function submit(key: Form['key']): Promise<void> {
  const body = { ...readStatement(statement), shares: sharedDetails.value, ...(list && { list }) };
  const { number } = await api.POST('/api/v1/public/communities/{community}/issues', {
    params: { path: { community } },
    headers: key(body),
    body,
  });

  emit('done');
  emit('close');
  tell(labelled(formatIssueNumber(number), TEXTS.issueEntered));
  await loadWork();
}
</script>

<template>
  <FormDialog
    v-slot="{ wrong }"
    :heading="t(list ? OBJECTION.enter : TEXTS.enterForOwner)"
    :button="t(TEXTS.saveEnteredIssue)"
    :submit="submit"
    novalidate
    problem-below
    @close="$emit('close')"
  >
    <StatementFields
      :model-value="statement"
      :words="list ? ON_PAPER : { ...ON_PAPER, text: TEXTS.statementLabel }"
      :wrong="wrong"
    />
    <SharedDetailsField v-if="!list" v-model="sharedDetails" />
  </FormDialog>
</template>
