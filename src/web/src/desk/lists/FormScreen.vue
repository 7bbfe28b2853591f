<script setup lang="ts">
/** The form for a new list, or for editing an unpublished one. Saving opens the preview. */
import { computed, useId } from 'vue';
import { useRouter } from 'vue-router';
import { CONVENERS, type Convener } from '../../base/conveners.ts';
import { useForm } from '../../base/form.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import { PURPOSES } from '../../base/purposes.ts';
import { useQuery } from '../../base/query.ts';
import { describeMajority } from '../../community/lists/words.ts';
import { t } from '../../i18n/index.ts';
import AnnexField from '../annexes/AnnexField.vue';
import { api } from '../client.ts';
import { useDraft } from '../draft.ts';
import FormActions from '../parts/FormActions.vue';
import { requiresCommunityVote } from '../scope/scope.ts';
import ScopePicker from '../scope/ScopePicker.vue';
import { takeFollowUp } from '../issues/follow-up.ts';
import SubjectField from '../items/SubjectField.vue';
import { SUBJECTS } from '../items/subjects.ts';
import { linkTo } from '../link.ts';
import ConvenerField from '../next-vote/ConvenerField.vue';
import { findGaps } from '../next-vote/leftovers.ts';
import {
  toRequestBody,
  emptyList,
  EXAMPLE_QUESTIONS,
  ISSUE_QUESTION,
  draftKey,
  newQuestion,
  TEMPLATES,
  toListFields,
  USUAL_OPTIONS,
} from './form.ts';
import { readList } from './list.ts';
import TemplateButtons from './TemplateButtons.vue';
import { SCOPE_TEXTS, TEXTS } from './words.ts';

const { community, list = '' } = defineProps<{ community: string; list?: string }>();
const MAX_QUESTIONS = 10;
const router = useRouter();
const id = useId();
const { fields, clear } = useDraft(list ? `list/${list}` : draftKey(community), emptyList());
const sourceIssue = list ? undefined : takeFollowUp('list');
if (sourceIssue) Object.assign(fields, emptyList(), TEMPLATES.opinion.fill(), { title: sourceIssue.title });

/** Loads the version being edited, and the default convener. */
const defaultsQuery = useQuery(async (): Promise<{ version: number; convener: Convener }> => {
  if (list) {
    const storedList = await readList({ community, list });
    if (!fields.purpose) Object.assign(fields, toListFields(storedList));
    return { version: storedList.version, convener: storedList.convener };
  }

  const terms = await api.GET('/api/v1/communities/{community}/terms', { params: { path: { community } } });
  const hasCommittee = terms.items.some((term) => !term.has_ended);
  return { version: 0, convener: hasCommittee ? 'owners_committee' : 'preparatory_group' };
});

const convener = computed({
  get: () => fields.convener || (defaultsQuery.value?.convener ?? 'preparatory_group'),
  set: (chosen) => (fields.convener = chosen),
});
const subjects = Object.keys(SUBJECTS).filter((subject) => !requiresCommunityVote(subject));
const subjectName = computed(() => SUBJECTS[fields.subject]?.name);
const isVote = computed(() => fields.purpose === 'signed_vote');
const asksForComments = computed(() => fields.purpose === 'comments');
const examples = computed(() =>
  (sourceIssue ? [ISSUE_QUESTION] : EXAMPLE_QUESTIONS).filter(({ text }) =>
    fields.questions.every((question) => question.text !== text),
  ),
);
const placeholders = computed(() => findGaps(fields.text));

const { sending, problem, wrong, key, send } = useForm();
const findFieldError = (prefix: string): string | undefined =>
  Object.entries(wrong).find(([field]) => field.startsWith(prefix))?.[1];

const save = (): Promise<void> =>
  send(async () => {
    const body = toRequestBody({ ...fields, convener: convener.value });
    const header = { 'If-Match': `"${defaultsQuery.value?.version}"` };
    const savedList = await (list
      ? api.PUT('/api/v1/communities/{community}/lists/{list}', { params: { path: { community, list }, header }, body })
      : api.POST('/api/v1/communities/{community}/lists', {
          params: { path: { community } },
          headers: key(body),
          body,
        }));

    await sourceIssue?.link(savedList.id);
    await router.replace(linkTo(`lists/${savedList.id}`, community));
    clear();
  });

async function leaveForm(): Promise<void> {
  await router.push(linkTo(list ? `lists/${list}` : 'lists', community));
  clear();
}
</script>

<template>
  <h1>{{ t(fields.purpose ? PURPOSES[fields.purpose] : TEXTS.heading) }}</h1>
  <AskedPart :asked="defaultsQuery">
    <TemplateButtons v-if="!fields.purpose" @pick="Object.assign(fields, $event)" />
    <form v-else @submit.prevent="save">
      <FormProblem :problem="problem" />
      <section class="card">
        <TextField v-model="fields.title" :label="t(TEXTS.title)" :most="100" :wrong="wrong['title']" />
        <TextField
          v-model="fields.text"
          :label="t(asksForComments ? TEXTS.draftText : TEXTS.text)"
          :hint="asksForComments ? t(TEXTS.draftHint) : ''"
          :lines="asksForComments ? 14 : isVote ? 6 : 3"
          :most="30000"
          :wrong="wrong['text']"
          :optional="!isVote && !asksForComments"
        />
        <div v-if="placeholders.length > 0" class="panel">
          <p>{{ t(TEXTS.placeholdersHint) }}</p>
          <TextField
            v-for="placeholder in placeholders"
            :key="placeholder"
            lang="zh-CN"
            :model-value="fields.values[placeholder] ?? ''"
            :label="placeholder"
            @update:model-value="fields.values[placeholder] = $event"
          />
        </div>
        <TextField
          v-if="!asksForComments"
          v-model="fields.contact"
          :label="t(TEXTS.contact)"
          :hint="t(TEXTS.contactHint)"
          :most="100"
          :optional="!isVote"
        />
        <SubjectField v-if="isVote" v-model="fields.subject" :subjects="subjects">
          <template v-if="fields.subject && subjectName">
            <b>{{ t(subjectName) }}</b>
            {{ t(describeMajority(fields.subject)) }}
          </template>
        </SubjectField>
      </section>
      <template v-if="fields.purpose === 'opinion'">
        <section v-for="(question, index) in fields.questions" :key="index" class="card">
          <TextField
            v-model="question.text"
            :label="t(TEXTS.question(index + 1))"
            :wrong="wrong[`questions/${index}/text`]"
          />
          <p v-if="!question.text && !question.options && examples.length > 0" class="list-examples">
            <span class="soft">{{ t(TEXTS.examples) }}</span>
            <button
              v-for="example in examples"
              :key="example.text"
              type="button"
              class="small-button"
              lang="zh-CN"
              @click="Object.assign(question, example)"
            >
              {{ example.text }}
            </button>
          </p>
          <TextField
            v-model="question.options"
            :label="t(TEXTS.options(index + 1))"
            :hint="t(TEXTS.optionsHint)"
            :lines="Math.max(3, question.options.split('\n').length)"
            :most="2000"
            :wrong="findFieldError(`questions/${index}/options`)"
          />
          <p v-if="!question.options" class="list-examples">
            <span class="soft">{{ t(TEXTS.usualOptions) }}</span>
            <button
              v-for="options in USUAL_OPTIONS"
              :key="options.join()"
              type="button"
              class="small-button"
              lang="zh-CN"
              @click="question.options = options.join('\n')"
            >
              {{ options.join(' / ') }}
            </button>
          </p>
          <label class="tick">
            <input v-model="question.multiple" type="checkbox" />
            <span>{{ t(TEXTS.allowSeveral) }}</span>
          </label>
          <button
            v-if="fields.questions.length > 1"
            type="button"
            class="small-button"
            @click="fields.questions.splice(index, 1)"
          >
            {{ t(TEXTS.removeQuestion(index + 1)) }}
          </button>
        </section>
        <p v-if="fields.questions.length < MAX_QUESTIONS">
          <button type="button" class="button" @click="fields.questions.push(newQuestion())">
            {{ '+' }}
            {{ t(TEXTS.addQuestion) }}
          </button>
        </p>
      </template>
      <section class="card">
        <ScopePicker
          v-model="fields.extent"
          :questions="[]"
          :wrong="wrong"
          :words="SCOPE_TEXTS"
          :begins-with-part="isVote && !list"
        />
        <div class="field moment" :class="{ wrong: wrong['days'] }">
          <label :for="`${id}-days`">{{ t(TEXTS.daysToAnswer) }}</label>
          <p v-if="isVote" class="hint">{{ t(TEXTS.daysHint) }}</p>
          <input :id="`${id}-days`" v-model.number="fields.days" type="number" min="1" max="90" required />
          <p v-if="wrong['days']" class="complaint">✗ {{ wrong['days'] }}</p>
        </div>
      </section>
      <FoldPart
        :title="t(TEXTS.annexesAndConvener)"
        :hint="t(CONVENERS[convener])"
        :open="isVote || fields.annexes.length > 0 || !!findFieldError('convener')"
      >
        <AnnexField v-model="fields.annexes" :warning="t(TEXTS.annexWarning)" :wrong="(field) => wrong[field]" />
        <ConvenerField v-model="convener" :label="t(TEXTS.convener)" />
      </FoldPart>
      <!-- These buttons are not sticky. They would cover the choice of who is asked, and the list could be sent before the user has seen it. -->
      <FormActions :label="t(TEXTS.toPreview)" :disabled="sending" @cancel="leaveForm" />
    </form>
  </AskedPart>
</template>
