<script setup lang="ts">
/** One issue with its text, and what everybody will read about it. Opening it is a look that the service records. */
import { computed, ref, shallowRef, useTemplateRef, type ComponentPublicInstance } from 'vue';
import { said } from '../../audit/said.ts';
import { Refused } from '../../base/api.ts';
import { ask, type Schema } from '../../base/asked.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import { nameNumber, nameSpeaker, type Detail, type Party } from '../../estate/issues/issue.ts';
import { DETAILS, PARTIES, T as PUBLIC } from '../../estate/issues/words.ts';
import { W as FORM } from '../../public/objections/words.ts';
import { day } from '../calendar.ts';
import { api, read } from '../client.ts';
import { useDraft } from '../draft.ts';
import { findTextFaults } from '../objections/answer.ts';
import StatementPart from '../objections/StatementPart.vue';
import { T as OBJECTION } from '../objections/words.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import { byDay, citeLaw } from '../today/duties.ts';
import { listed, W } from '../words.ts';
import { isInGroup, usePlace } from '../work.ts';
import IssueLeads from './IssueLeads.vue';
import IssuePhoto from './IssuePhoto.vue';
import PartyWarning from './PartyWarning.vue';
import { describeHidden, T } from './words.ts';

type Issue = Schema<'HandledIssue'>;
const { community, issue, isCompany } = defineProps<{ community: string; issue: Issue; isCompany: boolean }>();
const emit = defineEmits<{ close: [isChanged: boolean]; done: [Issue] }>();
const path = { community, issue: issue.number };
const isGroup = !isCompany && isInGroup(usePlace().community.value);
/** The company's part ends with the issue. */
const handles = !isCompany || issue.state !== 'closed';
const looked = ask(async () => (handles ? read(api.POST('/api/v1/communities/{community}/issues/{issue}/look', { params: { path } })) : null));

/** As the service has it now. */
const current = shallowRef(issue);
const renew = async (): Promise<void> => void (current.value = await read(api.GET('/api/v1/communities/{community}/issues/{issue}', { params: { path } })));
const close = (): void => emit('close', current.value !== issue);

interface Written {
  summary: string;
  party: Party | '';
  due: string;
  text: string;
  speaker: Party | '';
  closes: boolean;
}
// A draft belongs to the version that it was written for, so that it never undoes what a colleague has changed since.
const { fields, clear } = useDraft<Written>(`issue/${community}/${issue.number}/${issue.version}`, {
  summary: issue.summary ?? '',
  party: issue.party ?? '',
  due: issue.due,
  text: '',
  speaker: isGroup ? 'owners_committee' : 'residents_committee',
  closes: issue.state === 'closed',
});
const parties = computed(() =>
  (Object.keys(PARTIES) as Party[]).filter((party) => !issue.list || party !== 'property_company').map((value) => ({ value, name: say(PARTIES[value]) })),
);
const { sending, problem, wrong, key, send } = useForm();

function describeShares({ shares }: Schema<'IssueDetails'>): string {
  if (isCompany) {
    const hidden = (Object.keys(DETAILS) as Detail[]).filter((detail) => !shares.includes(detail));
    if (hidden.length === 0) return '';
    return say(describeHidden(listed(hidden.map((detail) => DETAILS[detail])))) + (hidden.includes('contact') ? say(T.askCommittee) : '');
  }
  if (issue.list) return '';
  const names = listed(shares.map((detail) => DETAILS[detail]));
  const more =
    shares.length > 0
      ? said(`，还有提出人的${names.zh}。`, `, and the raiser’s ${names.en}.`)
      : said('；提出人没有同意把姓名、房号、电话告诉物业。', '; the raiser agreed to no details.');
  return say(T.companySees) + say(more);
}

function describeDisclosure(due: Schema<'DueDay'>): string {
  const [by, law] = [byDay(due.day), citeLaw(due.citation)];
  return say(
    said(`如果是对物业公示内容的异议，${by.zh}要答复（${law.zh}）。`, `An objection to what the company has disclosed is answered ${by.en} (${law.en}).`),
  );
}

async function assign(): Promise<void> {
  const [{ summary, party, due, version }, body] = [current.value, { summary: fields.summary.trim(), party: fields.party, due: fields.due }];
  if (body.summary === summary && body.party === party && body.due === due) return;
  try {
    current.value = await read(
      api.PUT('/api/v1/communities/{community}/issues/{issue}/assignment', { params: { path, header: { 'If-Match': `"${version}"` } }, body }),
    );
  } catch (reason) {
    if (!(reason instanceof Refused && reason.code === 'stale')) throw reason;
    await renew();
    throw new Refused('stale', say(T.overtaken));
  }
}

const publish = (): Promise<void> =>
  send(async () => {
    // Without the raiser's name and phone nobody could see that the answer gives them away.
    if (!looked.value) return;
    // An objection is owed an answer, and nothing is closed or opened again without a word.
    const replies =
      isCompany ||
      fields.text.trim() !== '' ||
      fields.closes !== (issue.state === 'closed') ||
      (issue.list !== undefined && current.value.replies.length === 0);
    const texts = { ...(!isCompany && { summary: fields.summary }), ...(replies && { text: fields.text }) };
    const found = findTextFaults(texts, [looked.value.name, looked.value.contact], looked.value.room);
    if (!fields.party) found.push({ pointer: '/party', detail: say(OBJECTION.choose) });
    if (!fields.due) found.push({ pointer: '/due', detail: say(OBJECTION.missing) });
    if (found.length > 0) throw new Refused('fields', say(FORM.fix), 422, 0, '', found);
    if (!isCompany) await assign();
    if (replies) {
      const body = { text: fields.text.trim(), closes: fields.closes, ...(!isCompany && { party: fields.speaker }) };
      await read(api.POST('/api/v1/communities/{community}/issues/{issue}/replies', { params: { path, header: key(body) }, body }));
    }
    clear();
    emit('done', issue);
  });

const answer = useTemplateRef<ComponentPublicInstance>('answer');
function quote(resolution: string): void {
  if (!fields.text.includes(resolution)) fields.text = `${fields.text}\n${resolution}`.trim();
  // The field is out of sight.
  const field: unknown = answer.value?.$el;
  if (field instanceof HTMLElement) field.querySelector('textarea')?.focus();
}

/** The reply whose button was pressed once. */
const doomed = ref(0);
const takeDown = (reply: number): Promise<void> =>
  send(async () => {
    await read(api.DELETE('/api/v1/communities/{community}/issues/{issue}/replies/{reply}', { params: { path: { ...path, reply } } }));
    await renew();
  });
</script>

<template>
  <DialogFrame :heading="say(nameNumber(issue.number))" :hint="current.summary" @close="close">
    <AskedPart v-slot="{ value }" :asked="looked">
      <template v-if="value">
        <StatementPart :statement="value" :at="issue.at" />
        <IssuePhoto v-for="(id, index) in value.photos" :key="id" :path="`/api/v1/communities/${community}/issues/${issue.number}/photos/${id}`" :name="`${say(PUBLIC.photo)} ${index + 1}`" />
        <p class="hint">{{ describeShares(value) }}</p>
      </template>
    </AskedPart>
    <template v-if="current.replies.length > 0">
      <h3>{{ say(PUBLIC.progress) }}</h3>
      <ol class="list">
        <li v-for="(reply, index) in current.replies" :key="index">
          <div class="grow">
            <strong>{{ say(nameSpeaker(reply)) }}</strong> <small>{{ say(day(reply.at)) }}</small>
            <div v-if="reply.text" class="text" lang="zh-CN">{{ reply.text }}</div>
            <p v-else>{{ say(PUBLIC.takenDown) }}</p>
          </div>
          <button v-if="reply.text && !isCompany" type="button" class="small-button" :disabled="sending" @click="doomed === index + 1 ? takeDown(doomed) : (doomed = index + 1)">
            {{ say(doomed === index + 1 ? T.takeDownSure : T.takeDown) }}
          </button>
        </li>
      </ol>
    </template>
    <IssueLeads v-if="!isCompany && current.state !== 'new'" :community="community" :issue="current" :prepares="isGroup" @quote="quote" />
    <form v-if="handles" class="issue-form" novalidate @submit.prevent="publish">
      <template v-if="!isCompany">
        <TextField v-model="fields.summary" :label="say(OBJECTION.summary)" :hint="say(T.summaryHint)" :most="200" :wrong="wrong['summary']" />
        <ChoiceField v-model="fields.party" class="inline" :label="say(PUBLIC.party)" :choices="parties" :wrong="wrong['party']" />
        <PartyWarning v-if="!fields.closes" :community="community" :party="fields.party" />
        <div class="field" :class="{ wrong: wrong['due'] }">
          <label for="issue-due">{{ say(PUBLIC.due) }}</label>
          <input id="issue-due" v-model="fields.due" type="date" :aria-invalid="wrong['due'] ? true : undefined" />
          <p v-if="looked.value?.disclosure_due" class="hint">{{ describeDisclosure(looked.value.disclosure_due) }}</p>
          <p v-if="wrong['due']" class="complaint">✗ {{ wrong['due'] }}</p>
        </div>
      </template>
      <TextField ref="answer" v-model="fields.text" :label="say(T.reply)" :hint="say(T.replyHint)" :lines="3" :most="2000" optional :wrong="wrong['text']" />
      <ChoiceField v-if="!isCompany && fields.text" v-model="fields.speaker" class="inline" :label="say(T.speaker)" :choices="parties" />
      <label class="tick"><input v-model="fields.closes" type="checkbox" />{{ say(issue.list ? T.resolves : T.closes) }}</label>
      <FormProblem :problem="problem" />
      <p class="hint">{{ say(T.atOnce) }}</p>
      <div class="actions">
        <button type="submit" class="button main" :disabled="sending || !looked.value">{{ say(current.state === 'new' ? T.accept : T.publish) }}</button>
        <button type="button" class="button" @click="close">{{ say(W.cancel) }}</button>
      </div>
    </form>
  </DialogFrame>
</template>
