<script setup lang="ts">
/** Asks staff to vouch for a colleague. It opens by itself if somebody's work depends on the answer. */
import { computed, ref, shallowRef, watch } from 'vue';
import { useRouter } from 'vue-router';
import { moment } from '../../base/figures.ts';
import { useForm } from '../../base/form.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import { useQuery } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { api, read } from '../client.ts';
import { adviceFor } from '../desktop-advice.ts';
import { linkTo } from '../link.ts';
import { draftNotice } from '../notices/begin.ts';
import FormDialog from '../parts/FormDialog.vue';
import { tell } from '../told.ts';
import { DESK_TEXTS } from '../words.ts';
import { work } from '../work.ts';
import {
  describeAnnouncement,
  describeConfirmers,
  describeQuestion,
  TEXTS,
  type Question,
} from './confirmation-words.ts';

const { community, poll, showsAll } = defineProps<{
  community: string;
  poll: string;
  isChair: boolean;
  /** Whether to include the questions that hold nobody up. */
  showsAll: boolean;
}>();

const path = { community, poll };
const router = useRouter();
const { sending, problem, send } = useForm();

// A failure is not shown here, because the screen below reports its own errors.
const query = useQuery(() =>
  read(api.GET('/api/v1/communities/{community}/polls/{poll}/staff-questions', { params: { path } })),
);
watch(work, () => query.again());

const isConsent = ({ kind }: Question): boolean => kind === 'allow_reset' || kind === 'allow_removal';
const urgent = computed(() => query.value?.questions.filter((question) => question.is_blocking) ?? []);
const optional = computed(
  () =>
    query.value?.questions.filter(
      (question) => showsAll && !question.is_blocking && (question.can_confirm || !isConsent(question)),
    ) ?? [],
);
/** Beside an urgent question, the offers to reset or remove a colleague would look like things to do. */
const wantsMore = ref(false);
const hidesOptional = computed(() => urgent.value.length > 0 && !wantsMore.value);
const rows = computed(() =>
  [...urgent.value, ...(hidesOptional.value ? [] : optional.value)].map((question) => ({
    question,
    ...describeQuestion(question, question.since ? t(moment(question.since)) : ''),
  })),
);
const mayNeedNotice = computed(() =>
  urgent.value.some((question) => question.kind === 'reset' && !question.announced_from && !question.can_confirm),
);

const isOpen = ref(false);
watch(
  () => urgent.value.length > 0,
  (isUrgent) => (isOpen.value = isUrgent),
);
function followToggle(event: Event): void {
  isOpen.value = (event.target as HTMLDetailsElement).open;
}

const chosen = shallowRef<(typeof rows.value)[number]>();
async function confirm(): Promise<void> {
  if (!chosen.value) return;
  const { question } = chosen.value;

  await api.POST('/api/v1/communities/{community}/polls/{poll}/staff-questions/confirm', {
    params: { path },
    body: { question: question.id },
  });
  await query.again();

  chosen.value = undefined;
  tell(isConsent(question) ? TEXTS.allowed : TEXTS.confirmed);
}

const announce = (): Promise<void> =>
  send(async () => {
    const draft = await draftNotice(path, { kind: 'correction' });
    isOpen.value = false;
    await router.push(linkTo(`notices/${draft.id}`, community, poll));
  });
</script>

<template>
  <details
    v-if="rows.length > 0"
    class="panel"
    :class="{ warn: urgent.length > 0 }"
    :open="isOpen"
    @toggle="followToggle"
  >
    <summary>{{ t(TEXTS.heading) }}</summary>
    <template v-if="isOpen">
      <div v-for="row in rows" :key="row.question.id">
        <p>{{ t(row.situation) }}</p>
        <p v-if="row.question.announced_from">{{ t(describeAnnouncement(t(moment(row.question.announced_from)))) }}</p>
        <p v-if="row.question.can_confirm">
          <button type="button" class="button" :class="{ main: row.question.is_blocking }" @click="chosen = row">
            {{ t(row.button) }}
          </button>
        </p>
        <p v-else>
          <b>
            {{
              t(
                row.question.confirmers.length > 0
                  ? describeConfirmers(row.question.confirmers)
                  : adviceFor('noConfirmer', TEXTS.nobody),
              )
            }}
          </b>
        </p>
      </div>
      <p v-if="hidesOptional && optional.length > 0">
        <button type="button" class="button" @click="wantsMore = true">{{ t(TEXTS.more) }}</button>
      </p>
      <template v-if="mayNeedNotice">
        <p>{{ t(TEXTS.announceHint) }}</p>
        <FormProblem :problem="problem" />
        <button v-if="isChair" type="button" class="button" :disabled="sending" @click="announce">
          {{ t(TEXTS.announce) }}
        </button>
      </template>
    </template>
  </details>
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
