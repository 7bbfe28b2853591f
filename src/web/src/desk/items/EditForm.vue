<script setup lang="ts">
/** The form with the questions of a poll, as they were when the screen opened or as somebody has typed them since. */
import { computed } from 'vue';
import { useRouter } from 'vue-router';
import type { Schema } from '../../base/asked.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import { api, read, readVersion, type Versioned } from '../client.ts';
import { useDraft } from '../draft.ts';
import { linkTo } from '../link.ts';
import { sourceOf, useEdition } from '../parts/edition.ts';
import StaleNote from '../parts/StaleNote.vue';
import { tell } from '../told.ts';
import { loadWork } from '../work.ts';
import { W } from '../words.ts';
import { listPollLines } from './difference.ts';
import PollForm from './PollForm.vue';
import { bodyOf, textOf, type PollText } from './questions.ts';
import { alternatesAllowed, seatsAllowed } from './rules.ts';
import { COMMITTEE } from './subjects.ts';
import { seatsChanged, seatsSaid, T } from './words.ts';

const { community, poll, own, rules } = defineProps<{
  community: string;
  poll: string;
  own: Versioned<Schema<'Poll'>>;
  rules: readonly Schema<'Rule'>[];
}>();
const router = useRouter();
const path = { community, poll };
const list = linkTo('items', community, poll);

const texts = ({ value, version }: Versioned<Schema<'Poll'>>): Versioned<PollText> => ({
  value: textOf(value),
  version,
});
const fresh = textOf(own.value);
const draft = useDraft<PollText & { from: string }>(`poll/${poll}/items`, { ...fresh, from: sourceOf(fresh) });
const { theirs, save, take } = useEdition(texts(own), draft.fields, async () =>
  texts(await readVersion(api.GET('/api/v1/communities/{community}/polls/{poll}', { params: { path } }))),
);
const { sending, problem, wrong, send } = useForm();

/** The seats with which nominations began, if the form has others. */
const promisedSeats = computed(() => {
  const [before, now] = [fresh, draft.fields].map(({ questions }) =>
    questions.find(({ subject }) => subject === COMMITTEE),
  );
  if (!before || !['roll_published', 'nominating', 'candidates_published'].includes(own.value.state)) return undefined;
  return before.seats === now?.seats && before.alternates === now.alternates
    ? undefined
    : seatsSaid(before.seats, before.alternates);
});

async function leave(): Promise<void> {
  draft.clear();
  await router.push(list);
}
const change = (): Promise<void> =>
  send(async () => {
    const body = bodyOf(draft.fields);
    await save(async (version) => {
      await read(
        api.PUT('/api/v1/communities/{community}/polls/{poll}', {
          params: { path, header: { 'If-Match': version } },
          body,
        }),
      );
      return undefined;
    });
    await loadWork();
    await leave();
    tell(T.saved);
  });
</script>

<template>
  <form @submit.prevent="change">
    <StaleNote v-if="theirs" :theirs="listPollLines(theirs)" :mine="listPollLines(draft.fields)" @take="take" />
    <FormProblem v-if="problem?.code !== 'stale'" :problem="problem" />
    <PollForm
      v-model="draft.fields"
      :wrong="wrong"
      :seats="seatsAllowed(rules)"
      :alternates="alternatesAllowed(rules)"
      :is-run-off="own.value.follows !== undefined"
    />
    <div class="actions kept">
      <p v-if="promisedSeats" class="panel warn" role="status">{{ say(seatsChanged(promisedSeats)) }}</p>
      <button type="submit" class="button main" :disabled="sending">{{ say(W.save) }}</button>
      <button type="button" class="button" @click="leave">{{ say(W.cancel) }}</button>
    </div>
  </form>
</template>
