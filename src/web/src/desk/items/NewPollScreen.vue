<script setup lang="ts">
/** Creates a poll. A first assembly takes one click, and later polls use a template or custom questions. */
import { computed, ref, watch } from 'vue';
import { useRouter } from 'vue-router';
import { Refused } from '../../base/api.ts';
import type { Convener } from '../../base/conveners.ts';
import { moment } from '../../base/figures.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import { useQuery, type Schema } from '../../base/query.ts';
import { serviceNow } from '../../base/service.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { api } from '../client.ts';
import { useDraft } from '../draft.ts';
import { takeFollowUp } from '../issues/follow-up.ts';
import { linkTo } from '../link.ts';
import { readHandover } from '../next-vote/handover.ts';
import HandoverCard from '../next-vote/HandoverCard.vue';
import TemplateForm from '../next-vote/TemplateForm.vue';
import TemplateList from '../next-vote/TemplateList.vue';
import { fillIn, TEMPLATES, type Template } from '../next-vote/templates.ts';
import { buildPollTitle, findFreeTitle, TEXTS as NEXT, type NumberedTitle } from '../next-vote/words.ts';
import { findPlace, loadPlaces } from '../office/places.ts';
import FormActions from '../parts/FormActions.vue';
import { findQuestion, TEXTS as PETITION } from '../petitions/words.ts';
import { listPolls } from '../polls.ts';
import { session } from '../session.ts';
import { tell } from '../told.ts';
import { loadWork, tasksOf, usePlace } from '../work.ts';
import { checkMobile, isPhone, saveHelper, type Helper } from './contact.ts';
import HelperFields from './HelperFields.vue';
import { MODELS } from './models.ts';
import { expectsSignedBallots, limitToReachableMethod } from './place-method.ts';
import PollForm from './PollForm.vue';
import { bodyOf, emptyPoll, firstAssembly, newChoice, newQuestion, type PollText } from './questions.ts';
import { readCommitteeLimits, type CommitteeLimits } from './rules.ts';
import SeatFields from './SeatFields.vue';
import { COMMITTEE } from './subjects.ts';
import { TEXTS } from './words.ts';

const { community } = defineProps<{ community: string }>();
const context = usePlace();
const router = useRouter();
const communityName = computed(() => context.community.value?.name ?? '');
const firstElection = ref(newQuestion(COMMITTEE, []));
const firstAssemblyPoll = computed((): PollText => {
  const poll = firstAssembly(communityName.value);
  return {
    ...poll,
    questions: poll.questions.map((question) =>
      question.subject === COMMITTEE ? firstElection.value : { ...question, text: MODELS[question.subject] ?? '' },
    ),
  };
});

async function loadLimits(inherited: Schema<'EstateRules'> | undefined): Promise<CommitteeLimits> {
  const params = { path: { community } };
  const [{ effective }, places] = await Promise.all([
    inherited ?? api.GET('/api/v1/communities/{community}/rules', { params }),
    loadPlaces(),
  ]);
  return readCommitteeLimits(effective.rules, findPlace(places, effective.id));
}

const history = useQuery(async () => {
  const polls = await listPolls(community);
  const last = polls.filter(({ state }) => state !== 'draft' && state !== 'cancelled').pop()?.id;
  const hasCommittee =
    (await api.GET('/api/v1/communities/{community}/terms', { params: { path: { community } } })).items.length > 0;
  const handover = last ? await readHandover(community, last) : undefined;

  // A community with a published poll or a committee has already started its first assembly.
  return {
    hasMet: hasCommittee || last !== undefined,
    titles: polls.filter(({ state }) => state !== 'cancelled').map(({ title }) => title),
    hasCommittee,
    last,
    handover,
    isSigned: await expectsSignedBallots(community),
    limits: await loadLimits(handover?.rules),
  };
});

interface NewPollDraft extends PollText, NumberedTitle {
  /** Whether the user has started writing the poll. */
  begun: boolean;
  /** The key of the selected template. `values` holds the input for its placeholders. */
  template: string;
  values: Record<string, string>;
  amount: number | null;
  helper: Helper;
  /** The ID of the petition that the poll responds to, or an empty string. */
  petition: string;
}

const helper = { name: session.me?.name ?? '', phone: '', place: '' };
const draft = useDraft<NewPollDraft>(`poll/new/${community}`, {
  ...emptyPoll(),
  titleNumber: 1,
  begun: false,
  template: '',
  values: {},
  amount: null,
  helper,
  petition: '',
});
const needsContact = computed(() => history.value?.handover?.contact === undefined);
const isTemplateListOpen = ref(false);
const template = computed(() => TEMPLATES[draft.fields.template]);
watch([template, () => draft.fields.begun], () => window.scrollTo(0, 0));

function titleFor(matter: Template['name'], kind: 'election' | 'other' = 'other'): NumberedTitle {
  const year = tasksOf(context.community.value)?.voting_years?.[kind].toString() ?? moment(serviceNow()).zh.slice(0, 4);
  return findFreeTitle(buildPollTitle(communityName.value, year, matter).zh, history.value?.titles ?? []);
}

function startDraft(defaultConvener: Convener, text: Partial<NewPollDraft> = {}): void {
  const { handover, hasCommittee } = history.value ?? {};
  const convener = handover?.convener ?? (hasCommittee ? 'owners_committee' : defaultConvener);
  Object.assign(draft.fields, { convener, ...text, begun: true });
}

const followUp = takeFollowUp('poll');
// If the user comes back from the same petition, continue the existing draft.
if (followUp && !(draft.fields.begun && followUp.petition?.id === draft.fields.petition)) {
  const petitionQuestion = findQuestion(followUp.petition?.text ?? '');
  const question = {
    ...newQuestion('', draft.fields.questions),
    title: followUp.text ? petitionQuestion : followUp.title,
  };
  const questions = [...draft.fields.questions, question];

  // Keep any existing draft, and add the issue to it as another question.
  if (draft.fields.begun) draft.fields.questions = questions;
  else
    startDraft('owners_committee', {
      ...titleFor(bilingual(followUp.title, followUp.title)),
      questions: questions.slice(-1),
    });
  if (followUp.petition) draft.fields.petition = followUp.petition.id;
  if (followUp.text && !draft.fields.text.includes(followUp.text))
    draft.fields.text = `${draft.fields.text}\n${followUp.text}`.trim();
}

function startElection(): void {
  startDraft('preparatory_group', {
    ...titleFor(TEXTS.again, 'election'),
    questions: firstAssembly(communityName.value).questions,
  });
  if (draft.fields.convener === 'owners_committee') draft.fields.convener = 'renewal_group';
}

/** Templates share placeholders, so the values entered for one must not appear in the next. */
const closeTemplate = (): void => void Object.assign(draft.fields, { template: '', values: {}, amount: null });

function addTemplateQuestion({ name, subject, companyDecision, wording, needs }: Template): void {
  const { fields } = draft;
  if (!fields.begun) startDraft('owners_committee', { ...titleFor(name) });

  const question = (needs === 'offers' ? newChoice : newQuestion)(subject, fields.questions);
  fields.questions.push({
    ...question,
    ...(companyDecision && { companyDecision }),
    ...fillIn(wording, fields.values),
    amount: needs === 'amount' ? fields.amount : null,
  });

  closeTemplate();
  isTemplateListOpen.value = false;
}

const [create, { sending, problem, wrong, key }] = useAction(async (text: PollText) => {
  if (needsContact.value && !isPhone(draft.fields.helper.phone))
    throw new Refused('fields', t(TEXTS.phoneHint), 422, 0, '', [{ pointer: '/phone', detail: t(TEXTS.phoneHint) }]);
  if (needsContact.value) checkMobile(draft.fields.helper.phone);

  const body = {
    ...bodyOf(text),
    ...limitToReachableMethod(),
    title_number: draft.fields.titleNumber,
    ...(draft.fields.petition ? { petition: draft.fields.petition } : {}),
  };
  const poll = history.value?.last;
  const header = key(body);
  const created = await (poll
    ? api.POST('/api/v1/communities/{community}/polls/{poll}/next', {
        params: { path: { community, poll }, header },
        body,
      })
    : api.POST('/api/v1/communities/{community}/polls', { params: { path: { community }, header }, body }));

  // Ignore a failure here, because the poll already exists and its screen will ask for the missing contact.
  if (needsContact.value) await saveHelper({ community, poll: created.id }, draft.fields.helper).catch(() => undefined);
  draft.clear();
  await followUp?.link(created.id);

  await loadWork();
  await router.replace(linkTo('items', community, created.id));
  tell(TEXTS.created);
});
</script>

<template>
  <h1>{{ t(TEXTS.newHeading) }}</h1>
  <AskedPart v-slot="{ value: { hasMet, titles, handover, limits, isSigned } }" :asked="history">
    <TemplateForm
      v-if="template"
      v-model="draft.fields.values"
      v-model:amount="draft.fields.amount"
      :template="template"
      @done="addTemplateQuestion(template)"
      @back="closeTemplate"
    />
    <form v-else-if="draft.fields.begun" @submit.prevent="create(draft.fields)">
      <FormProblem :problem="problem" />
      <p v-if="draft.fields.petition" class="panel warn">{{ t(PETITION.checkQuestion) }}</p>
      <PollForm v-model="draft.fields" :wrong="wrong" :limits="limits" :has-signed-ballots="isSigned">
        <button
          type="button"
          class="button"
          :aria-expanded="isTemplateListOpen"
          @click="isTemplateListOpen = !isTemplateListOpen"
        >
          {{ '+' }}
          {{ t(NEXT.another) }}
        </button>
      </PollForm>
      <TemplateList v-if="isTemplateListOpen" @pick="draft.fields.template = $event" />
      <section v-if="needsContact" class="card"><HelperFields v-model="draft.fields.helper" :wrong="wrong" /></section>
      <HandoverCard
        v-if="handover"
        :community="community"
        :handover="handover"
        :convener="draft.fields.convener"
        :is-partial="draft.fields.extent.length > 0"
      />
      <FormActions class="kept" :label="t(TEXTS.create)" :disabled="sending" @cancel="draft.clear()" />
    </form>
    <template v-else>
      <FormProblem :problem="problem" />
      <form
        v-if="!hasMet && !titles.includes(firstAssemblyPoll.title)"
        class="card"
        @submit.prevent="create(firstAssemblyPoll)"
      >
        <h2>{{ t(TEXTS.first) }}</h2>
        <ol>
          <li v-for="question in firstAssemblyPoll.questions" :key="question.key" lang="zh-CN">{{ question.title }}</li>
        </ol>
        <p class="soft">{{ t(TEXTS.firstNote) }}</p>
        <div class="numbers">
          <SeatFields v-model="firstElection" :limits="limits" :wrong="(field) => wrong[`items/0/${field}`]" />
        </div>
        <HelperFields v-model="draft.fields.helper" :wrong="wrong" />
        <button type="submit" class="button main" :disabled="sending">{{ t(TEXTS.firstGo) }}</button>
      </form>
      <TemplateList @pick="draft.fields.template = $event" />
      <section class="card">
        <ul class="list">
          <li v-if="hasMet">
            <div class="grow">
              <strong>{{ t(TEXTS.again) }}</strong>
              <p>{{ t(TEXTS.againNote) }}</p>
            </div>
            <button type="button" class="small-button" @click="startElection">{{ t(TEXTS.againGo) }}</button>
          </li>
          <li>
            <div class="grow">
              <strong>{{ t(TEXTS.other) }}</strong>
              <p>{{ t(TEXTS.otherNote) }}</p>
            </div>
            <button type="button" class="small-button" @click="startDraft('preparatory_group')">
              {{ t(TEXTS.otherGo) }}
            </button>
          </li>
        </ul>
      </section>
      <HandoverCard v-if="handover" :community="community" :handover="handover" />
    </template>
  </AskedPart>
</template>
