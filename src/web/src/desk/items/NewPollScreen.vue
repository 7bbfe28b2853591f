<script setup lang="ts">
/** Begins a poll: a first assembly with one click, a later vote from a template or with questions of one's own. */
import { computed, ref, watch } from 'vue';
import { useRouter } from 'vue-router';
import { said } from '../../audit/said.ts';
import { Refused } from '../../base/api.ts';
import { ask } from '../../base/asked.ts';
import type { Convener } from '../../base/conveners.ts';
import { moment } from '../../base/figures.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import { hasPublicAddress, serviceNow } from '../../base/service.ts';
import { api, read } from '../client.ts';
import { useDraft } from '../draft.ts';
import { takeFollowUp } from '../issues/follow-up.ts';
import { linkTo } from '../link.ts';
import { readHandover } from '../next-vote/handover.ts';
import HandoverCard from '../next-vote/HandoverCard.vue';
import TemplateForm from '../next-vote/TemplateForm.vue';
import TemplateList from '../next-vote/TemplateList.vue';
import { fillIn, TEMPLATES, type Template } from '../next-vote/templates.ts';
import { findFreeTitle, nameVote, T as NEXT, type NumberedTitle } from '../next-vote/words.ts';
import { findQuestion, T as PETITION } from '../petitions/words.ts';
import { listPolls } from '../polls.ts';
import { session } from '../session.ts';
import { tell } from '../told.ts';
import { loadWork, tasksOf, usePlace } from '../work.ts';
import { W } from '../words.ts';
import { checkMobile, isPhone, saveHelper, type Helper } from './contact.ts';
import HelperFields from './HelperFields.vue';
import { MODELS } from './models.ts';
import PollForm from './PollForm.vue';
import { bodyOf, emptyPoll, firstAssembly, newChoice, newQuestion, type PollText } from './questions.ts';
import { guessSubject } from './subjects.ts';
import { T } from './words.ts';

const { community } = defineProps<{ community: string }>();
const place = usePlace();
const router = useRouter();
const estate = computed(() => place.community.value?.name ?? '');
const first = computed((): PollText => {
  const poll = firstAssembly(estate.value);
  return {
    ...poll,
    questions: poll.questions.map((question) => ({ ...question, text: MODELS[question.subject] ?? '' })),
  };
});
const history = ask(async () => {
  const polls = await listPolls(community);
  const last = polls.filter(({ state }) => state !== 'draft' && state !== 'cancelled').pop()?.id;
  const hasCommittee =
    (await read(api.GET('/api/v1/communities/{community}/terms', { params: { path: { community } } }))).items.length >
    0;
  // An estate that has a public poll, or a committee, is past the beginning of its first assembly.
  return {
    hasMet: hasCommittee || last !== undefined,
    titles: polls.filter(({ state }) => state !== 'cancelled').map(({ title }) => title),
    hasCommittee,
    last,
    handover: last ? await readHandover(community, last) : undefined,
  };
});

interface Own extends PollText, NumberedTitle {
  /** Whether somebody has begun to write. */
  begun: boolean;
  /** The template whose gaps are being filled in, and what was typed into them. */
  template: string;
  values: Record<string, string>;
  amount: number | null;
  helper: Helper;
  /** The id of the petition that the poll answers, or nothing. */
  petition: string;
}
const helper = { name: session.me?.name ?? '', phone: '', place: '' };
const own = useDraft<Own>(`poll/new/${community}`, {
  ...emptyPoll(),
  titleNumber: 1,
  begun: false,
  template: '',
  values: {},
  amount: null,
  helper,
  petition: '',
});
const asksForHelper = computed(() => history.value?.handover?.contact === undefined);
const addsTemplate = ref(false);
const template = computed(() => TEMPLATES[own.fields.template]);
const { sending, problem, wrong, key, send } = useForm();
watch([template, () => own.fields.begun], () => window.scrollTo(0, 0));

function titleFor(matter: Template['name'], kind: 'election' | 'other' = 'other'): NumberedTitle {
  const year = tasksOf(place.community.value)?.voting_years?.[kind].toString() ?? moment(serviceNow()).zh.slice(0, 4);
  return findFreeTitle(nameVote(estate.value, year, matter).zh, history.value?.titles ?? []);
}
function begin(usual: Convener, text: Partial<Own> = {}): void {
  Object.assign(
    own.fields,
    { convener: history.value?.handover?.convener ?? (history.value?.hasCommittee ? 'owners_committee' : usual) },
    text,
    {
      begun: true,
    },
  );
}

const lead = takeFollowUp('poll');
// Whoever comes from the same petition again goes on with what they began.
if (lead && !(own.fields.begun && lead.petition?.id === own.fields.petition)) {
  const asked = findQuestion(lead.petition?.text ?? '');
  const question = {
    ...newQuestion(guessSubject(asked) ?? 'other_major', own.fields.questions),
    title: lead.text ? asked : lead.title,
  };
  const questions = [...own.fields.questions, question];
  // What somebody has begun to write here stays, and the issue becomes one more question.
  if (own.fields.begun) own.fields.questions = questions;
  else begin('owners_committee', { ...titleFor(said(lead.title, lead.title)), questions: questions.slice(-1) });
  if (lead.petition) own.fields.petition = lead.petition.id;
  if (lead.text && !own.fields.text.includes(lead.text)) own.fields.text = `${own.fields.text}\n${lead.text}`.trim();
}

function electAgain(): void {
  begin('preparatory_group', {
    ...titleFor(T.again, 'election'),
    questions: firstAssembly(estate.value).questions,
  });
  if (own.fields.convener === 'owners_committee') own.fields.convener = 'renewal_group';
}

function addFilled({ name, subject, companyDecision, wording, needs }: Template): void {
  const { fields } = own;
  if (!fields.begun) begin('owners_committee', { ...titleFor(name) });
  const question = (needs === 'offers' ? newChoice : newQuestion)(subject, fields.questions);
  fields.questions.push({
    ...question,
    ...(companyDecision && { companyDecision }),
    ...fillIn(wording, fields.values),
    amount: needs === 'amount' ? fields.amount : null,
  });
  Object.assign(fields, { template: '', values: {}, amount: null });
  addsTemplate.value = false;
}

/** A preparatory group may need several attempts at the first meeting. */
const isFirstMeeting = ({ convener }: PollText): boolean =>
  !history.value?.hasCommittee && (!history.value?.hasMet || convener === 'preparatory_group');

const create = (text: PollText): Promise<void> =>
  send(async () => {
    if (asksForHelper.value && !isPhone(own.fields.helper.phone))
      throw new Refused('fields', say(T.phoneHint), 422, 0, '', [{ pointer: '/phone', detail: say(T.phoneHint) }]);
    if (asksForHelper.value) checkMobile(own.fields.helper.phone);
    const [body, poll] = [
      {
        ...bodyOf(text),
        first_meeting: isFirstMeeting(text),
        paper_only: !hasPublicAddress(),
        title_number: own.fields.titleNumber,
        ...(own.fields.petition ? { petition: own.fields.petition } : {}),
      },
      history.value?.last,
    ];
    const header = key(body);
    const made = await read(
      poll
        ? api.POST('/api/v1/communities/{community}/polls/{poll}/next', {
            params: { path: { community, poll }, header },
            body,
          })
        : api.POST('/api/v1/communities/{community}/polls', { params: { path: { community }, header }, body }),
    );
    // The poll is there in any case, and its screen asks for a helper if it has none.
    if (asksForHelper.value) await saveHelper({ community, poll: made.id }, own.fields.helper).catch(() => undefined);
    own.clear();
    await lead?.link(made.id);
    await loadWork();
    await router.replace(linkTo('items', community, made.id));
    tell(T.created);
  });
</script>

<template>
  <h1>{{ say(T.newHeading) }}</h1>
  <AskedPart v-slot="{ value: { hasMet, titles, handover } }" :asked="history">
    <TemplateForm
      v-if="template"
      v-model="own.fields.values"
      v-model:amount="own.fields.amount"
      :template="template"
      @done="addFilled(template)"
      @back="own.fields.template = ''"
    />
    <form v-else-if="own.fields.begun" @submit.prevent="create(own.fields)">
      <FormProblem :problem="problem" />
      <p v-if="own.fields.petition" class="panel warn">{{ say(PETITION.checkQuestion) }}</p>
      <PollForm v-model="own.fields" :wrong="wrong">
        <button type="button" class="button" :aria-expanded="addsTemplate" @click="addsTemplate = !addsTemplate"
          >+ {{ say(NEXT.another) }}</button
        >
      </PollForm>
      <TemplateList v-if="addsTemplate" @pick="own.fields.template = $event" />
      <section v-if="asksForHelper" class="card"><HelperFields v-model="own.fields.helper" :wrong="wrong" /></section>
      <HandoverCard
        v-if="handover"
        :community="community"
        :handover="handover"
        :convener="own.fields.convener"
        :is-partial="own.fields.extent.length > 0"
      />
      <div class="actions kept">
        <button type="submit" class="button main" :disabled="sending">{{ say(T.create) }}</button>
        <button type="button" class="button" @click="own.clear()">{{ say(W.cancel) }}</button>
      </div>
    </form>
    <template v-else>
      <FormProblem :problem="problem" />
      <form v-if="!hasMet && !titles.includes(first.title)" class="card" @submit.prevent="create(first)">
        <h2>{{ say(T.first) }}</h2>
        <ol>
          <li v-for="question in first.questions" :key="question.key" lang="zh-CN">{{ question.title }}</li>
        </ol>
        <p class="soft">{{ say(T.firstNote) }}</p>
        <HelperFields v-model="own.fields.helper" :wrong="wrong" />
        <button type="submit" class="button main" :disabled="sending">{{ say(T.firstGo) }}</button>
      </form>
      <TemplateList @pick="own.fields.template = $event" />
      <section class="card">
        <ul class="list">
          <li v-if="hasMet">
            <div class="grow"><strong>{{ say(T.again) }}</strong><p>{{ say(T.againNote) }}</p></div>
            <button type="button" class="small-button" @click="electAgain">{{ say(T.againGo) }}</button>
          </li>
          <li>
            <div class="grow"><strong>{{ say(T.other) }}</strong><p>{{ say(T.otherNote) }}</p></div>
            <button type="button" class="small-button" @click="begin('preparatory_group')">{{ say(T.otherGo) }}</button>
          </li>
        </ul>
      </section>
      <HandoverCard v-if="handover" :community="community" :handover="handover" />
    </template>
  </AskedPart>
</template>
