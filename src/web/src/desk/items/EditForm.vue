<script setup lang="ts">
/** The form for editing a poll's questions. It restores any unsaved draft. */
import { computed } from 'vue';
import { useRouter } from 'vue-router';
import FormProblem from '../../base/parts/FormProblem.vue';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { api, type Versioned } from '../client.ts';
import { linkTo } from '../link.ts';
import StaleNote from '../parts/StaleNote.vue';
import { tell } from '../told.ts';
import { loadWork } from '../work.ts';
import { DESK_TEXTS } from '../words.ts';
import { listPollLines } from './difference.ts';
import { usePollEdition } from './poll.ts';
import PollForm from './PollForm.vue';
import { bodyOf, textOf } from './questions.ts';
import type { CommitteeLimits } from './rules.ts';
import { COMMITTEE } from './subjects.ts';
import { describeSeatChange, describeSeatCounts, TEXTS } from './words.ts';

const { own } = defineProps<{ own: Versioned<Schema<'Poll'>>; limits: CommitteeLimits }>();
const router = useRouter();
const itemsLink = linkTo('items', own.value.community, own.value.id);

const initialText = textOf(own.value);
const { draft, theirs, save, take } = usePollEdition('items', own, textOf);

/** Describes the seats that were announced when nominations opened, if the user has changed them. */
const promisedSeats = computed(() => {
  const [original, edited] = [initialText, draft.fields].map(({ questions }) =>
    questions.find(({ subject }) => subject === COMMITTEE),
  );
  if (!original || !['roll_published', 'nominating', 'candidates_published'].includes(own.value.state))
    return undefined;

  return original.seats === edited?.seats && original.alternates === edited.alternates
    ? undefined
    : describeSeatCounts(original.seats, original.alternates);
});

async function leave(): Promise<void> {
  draft.clear();
  await router.push(itemsLink);
}

const [saveChanges, { sending, problem, wrong }] = useAction(async () => {
  const body = bodyOf(draft.fields);
  await save((params) => api.PUT('/api/v1/communities/{community}/polls/{poll}', { params, body }));

  await loadWork();
  await leave();
  tell(TEXTS.saved);
});
</script>

<template>
  <form @submit.prevent="saveChanges">
    <StaleNote v-if="theirs" :theirs="listPollLines(theirs)" :mine="listPollLines(draft.fields)" @take="take" />
    <FormProblem v-if="problem?.code !== 'stale'" :problem="problem" />
    <PollForm
      v-model="draft.fields"
      :wrong="wrong"
      :limits="limits"
      :is-run-off="own.value.follows !== undefined"
      :has-signed-ballots="own.value.ballot === 'signed'"
    />
    <div class="actions kept">
      <p v-if="promisedSeats" class="panel warn" role="status">{{ t(describeSeatChange(promisedSeats)) }}</p>
      <button type="submit" class="button main" :disabled="sending">{{ t(DESK_TEXTS.save) }}</button>
      <button type="button" class="button" @click="leave">{{ t(DESK_TEXTS.cancel) }}</button>
    </div>
  </form>
</template>
