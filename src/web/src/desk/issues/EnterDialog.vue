<script setup lang="ts">
/** Enters an issue or an objection for somebody who came in person or wrote on paper. Uses the public endpoint. */
import { reactive, ref } from 'vue';
import { said } from '../../audit/said.ts';
import type { Form } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import { formatIssueNumber, type PersonalDetail } from '../../estate/issues/issue.ts';
import SharedDetailsField from '../../estate/issues/SharedDetailsField.vue';
import { emptyStatement, readStatement } from '../../public/objections/statement.ts';
import StatementFields from '../../public/objections/StatementFields.vue';
import { api, read } from '../client.ts';
import { ON_PAPER, T as OBJECTION } from '../objections/words.ts';
import FormDialog from '../parts/FormDialog.vue';
import { tell } from '../told.ts';
import { loadWork } from '../work.ts';
import { T } from './words.ts';

const { community, list = '' } = defineProps<{ community: string; list?: string }>();
const emit = defineEmits<{ close: []; done: [] }>();
const statement = reactive(emptyStatement());
const sharedDetails = ref<PersonalDetail[]>([]);

async function submit(key: Form['key']): Promise<void> {
  const body = { ...readStatement(statement), shares: sharedDetails.value, ...(list && { list }) };
  const { number } = await read(
    api.POST('/api/v1/public/communities/{community}/issues', {
      params: { path: { community } },
      headers: key(body),
      body,
    }),
  );

  emit('done');
  tell(
    said(
      `${formatIssueNumber(number).zh}：${T.issueEntered.zh}`,
      `${formatIssueNumber(number).en}: ${T.issueEntered.en}`,
    ),
  );
  await loadWork();
}
</script>

<template>
  <FormDialog
    v-slot="{ wrong }"
    :heading="say(list ? OBJECTION.enter : T.enterForOwner)"
    :button="say(T.saveEnteredIssue)"
    :submit="submit"
    novalidate
    problem-below
    @close="$emit('close')"
  >
    <StatementFields
      :model-value="statement"
      :words="list ? ON_PAPER : { ...ON_PAPER, text: T.statementLabel }"
      :wrong="wrong"
    />
    <SharedDetailsField v-if="!list" v-model="sharedDetails" />
  </FormDialog>
</template>
