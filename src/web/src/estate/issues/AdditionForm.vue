<script setup lang="ts">
/** Adds to an owner's issue or objection, or withdraws the objection. */
import { reactive } from 'vue';
import { said } from '../../audit/said.ts';
import { fetchJson } from '../../base/api.ts';
import type { Schema } from '../../base/asked.ts';
import { keepDraft } from '../../base/draft.ts';
import { useForm } from '../../base/form.ts';
import { useHead } from '../../base/frame.ts';
import { useSession } from '../../base/identity/session.ts';
import { say } from '../../base/lang.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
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
  <h1 tabindex="-1">{{ say(withdraws ? OWN.withdrawQuestion : OWN.add) }}</h1>
  <p v-if="withdraws" class="panel warn">{{ say(poll ? OWN.withdrawFromPoll : OWN.withdrawFromList) }}</p>
  <form class="task" @submit.prevent="submit">
    <TextField
      v-model="fields.text"
      :label="say(withdraws ? OWN.reason : OWN.addition)"
      :hint="say(poll || withdraws ? OWN.notPublished : OWN.sameReaders)"
      :lines="withdraws ? 2 : 5"
      :most="2000"
      :optional="withdraws"
      :wrong="wrong['text']"
    />
    <FormProblem :problem="problem" />
    <div class="foot"
      ><button type="submit" class="button main" :disabled="sending">{{
        say(withdraws ? said(`以${name}的名义撤回`, `Withdraw as ${name}`) : sendAs(name))
      }}</button></div
    >
  </form>
</template>
