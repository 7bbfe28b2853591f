<script setup lang="ts">
/** Shows questions about colleagues, each with a button or with the names of those who can answer it. */
import { computed, shallowRef } from 'vue';
import { useRouter } from 'vue-router';
import { moment } from '../../base/figures.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import { t } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { api } from '../client.ts';
import { adviceFor } from '../desktop-advice.ts';
import { linkTo } from '../link.ts';
import { draftNotice } from '../notices/begin.ts';
import FormDialog from '../parts/FormDialog.vue';
import { useCommunity } from '../parts/place.ts';
import { tell } from '../told.ts';
import { DESK_TEXTS } from '../words.ts';
import { loadWork } from '../work.ts';
import {
  describeAnnouncement,
  describeConfirmers,
  describeQuestion,
  TEXTS,
  type Question,
} from './confirmation-words.ts';
import { isConsent } from './confirmations.ts';

const { community, poll, questions } = defineProps<{
  community: string;
  poll: string;
  questions: readonly Question[];
}>();

const path = { community, poll };
const router = useRouter();
const { isChair } = useCommunity();

const rows = computed(() =>
  questions.map((question) => ({
    question,
    ...describeQuestion(question, question.since ? t(moment(question.since)) : ''),
    advice:
      question.confirmers.length > 0 ? describeConfirmers(question.confirmers) : adviceFor('noConfirmer', TEXTS.nobody),
  })),
);
const mayNeedNotice = computed(() =>
  questions.some(
    (question) =>
      question.is_blocking && question.kind === 'reset' && !question.announced_from && !question.can_confirm,
  ),
);

const chosen = shallowRef<(typeof rows.value)[number]>();
async function confirm(): Promise<void> {
  if (!chosen.value) return;
  const { question } = chosen.value;

  await api.POST('/api/v1/communities/{community}/polls/{poll}/staff-questions/confirm', {
    params: { path },
    body: { question: question.id },
  });
  await loadWork();

  chosen.value = undefined;
  tell(isConsent(question) ? TEXTS.allowed : TEXTS.confirmed);
}

const [announce, { sending, problem }] = useAction(async () => {
  const draft = await draftNotice(path, { kind: 'correction' });
  await router.push(linkTo(`notices/${draft.id}`, community, poll));
});
</script>

<template>
  <div v-for="row in rows" :key="row.question.id">
    <p>{{ t(row.situation) }}</p>
    <p v-if="row.question.is_blocking && row.question.announced_from">
      {{ t(describeAnnouncement(t(moment(row.question.announced_from)))) }}
    </p>
    <p v-if="row.question.can_confirm">
      <button type="button" class="button" :class="{ main: !isConsent(row.question) }" @click="chosen = row">
        {{ t(row.button) }}
      </button>
    </p>
    <p v-else><b>{{ t(row.advice) }}</b></p>
  </div>
  <template v-if="mayNeedNotice">
    <p>{{ t(TEXTS.announceHint) }}</p>
    <FormProblem :problem="problem" />
    <button v-if="isChair" type="button" class="button" :disabled="sending" @click="announce">
      {{ t(TEXTS.announce) }}
    </button>
  </template>
  <FormDialog
    v-if="chosen"
    :heading="t(chosen.button)"
    :hint="t(TEXTS.logged)"
    :button="t(TEXTS.confirm)"
    :close-label="t(DESK_TEXTS.back)"
    :submit="confirm"
    @close="chosen = undefined"
  >
    <p>{{ t(chosen.statement) }}</p>
  </FormDialog>
</template>
