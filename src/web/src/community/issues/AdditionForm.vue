<script setup lang="ts">
/** Adds to an owner's issue or objection, or withdraws the objection. */
import { reactive } from 'vue';
import { fetchJson } from '../../base/api.ts';
import { keepDraft } from '../../base/draft.ts';
import { useForm } from '../../base/form.ts';
import { useHead } from '../../base/frame.ts';
import { useSession } from '../../base/identity/session.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import type { Schema } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { sendAs } from '../../public/objections/sender.ts';
import { formatIssueNumber } from './issue.ts';
import { OWN } from './words.ts';

const { community, poll, number, withdraws } = defineProps<{
  community: string;
  /** Present for an objection to a poll. */
  poll: string | undefined;
  number: string;
  withdraws: boolean;
  /** The owner's name. */
  name: string;
}>();
const link = poll ? `#/issues/poll/${poll}/${number}` : `#/issues/${number}`;
const goBack = (): void => location.replace(link);
useHead(() => ({ title: formatIssueNumber(Number(number)), back: goBack }));

const fields = reactive({ text: '' });
const clearDraft = keepDraft(`addition.${poll ?? community}.${number}`, fields);
const { withPass } = useSession(community);
const { sending, problem, wrong, key, send } = useForm();

const submit = (): Promise<void> =>
  send(async () => {
    const body: Schema<'NewAddition'> = { text: fields.text.trim(), withdraws };
    await withPass(async ({ headers }) => {
      const options = { body, headers: { ...headers, ...key(body) } };
      if (poll) await fetchJson(`polls/${poll}/objections/${number}/additions`, options);
      else await fetchJson(`communities/${community}/issues/${number}/additions`, options);
    });
    clearDraft();
    goBack();
  });
</script>

<template>
  <h1 tabindex="-1">{{ t(withdraws ? OWN.withdrawQuestion : OWN.add) }}</h1>
  <p v-if="withdraws" class="panel warn">{{ t(poll ? OWN.withdrawFromPoll : OWN.withdrawFromList) }}</p>
  <form class="task" @submit.prevent="submit">
    <TextField
      v-model="fields.text"
      :label="t(withdraws ? OWN.reason : OWN.addition)"
      :hint="t(poll || withdraws ? OWN.notPublished : OWN.sameReaders)"
      :lines="withdraws ? 2 : 5"
      :most="2000"
      :optional="withdraws"
      :wrong="wrong['text']"
    />
    <FormProblem :problem="problem" />
    <div class="foot">
      <button type="submit" class="button main" :disabled="sending">
        {{ t(withdraws ? bilingual(`以${name}的名义撤回`, `Withdraw as ${name}`) : sendAs(name)) }}
      </button>
    </div>
  </form>
</template>
