<script setup lang="ts">
/** Shows an issue's private text, and the form for its public summary and reply. Opening it writes an audit entry. */
import { computed, shallowRef, useId, useTemplateRef, type ComponentPublicInstance } from 'vue';
import { Refused } from '../../base/api.ts';
import { useForm } from '../../base/form.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import { toChoices } from '../../base/parts/choices.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import { useQuery, type Schema } from '../../base/query.ts';
import { sendsNotices } from '../../base/service.ts';
import { formatIssueNumber, formatReplyAuthor, type PersonalDetail, type Party } from '../../community/issues/issue.ts';
import ReplyText from '../../community/issues/ReplyText.vue';
import { PARTIES, PERSONAL_DETAILS, TEXTS as PUBLIC } from '../../community/issues/words.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { W as FORM } from '../../public/objections/words.ts';
import { day } from '../calendar.ts';
import { api } from '../client.ts';
import { useDraft } from '../draft.ts';
import { byDay, citeLaw } from '../law.ts';
import NewsButton from '../news/NewsButton.vue';
import { describeIssue, type News } from '../news/texts.ts';
import { findEmptyTexts } from '../objections/answer.ts';
import StatementPart from '../objections/StatementPart.vue';
import { TEXTS as OBJECTION } from '../objections/words.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import TakeDownButton from '../take-downs/TakeDownButton.vue';
import { refuseFields } from '../validate.ts';
import { DESK_TEXTS, listed } from '../words.ts';
import { usePlace } from '../work.ts';
import IssueFollowUps from './IssueFollowUps.vue';
import IssuePhoto from './IssuePhoto.vue';
import PartyWarning from './PartyWarning.vue';
import { describeHidden, TEXTS } from './words.ts';

type Issue = Schema<'HandledIssue'>;
const { community, issue, isCompany } = defineProps<{ community: string; issue: Issue; isCompany: boolean }>();
const emit = defineEmits<{ close: [isChanged: boolean]; done: [Issue] }>();

const path = { community, issue: issue.number };
const isChairOrMember = !isCompany && usePlace().isInGroup.value;
/** The property company loses access once the issue is closed. */
const canHandle = !isCompany || issue.state !== 'closed';
const details = useQuery(async () =>
  canHandle ? api.POST('/api/v1/communities/{community}/issues/{issue}/look', { params: { path } }) : null,
);

/** The latest version of the issue that was loaded from the service. */
const currentIssue = shallowRef(issue);
const reloadIssue = async (): Promise<void> =>
  void (currentIssue.value = await api.GET('/api/v1/communities/{community}/issues/{issue}', { params: { path } }));
const close = (): void => emit('close', currentIssue.value !== issue);

const approval = useForm();
const approve = (reply: number): Promise<void> =>
  approval.send(async () => {
    await api.POST('/api/v1/communities/{community}/issues/{issue}/approvals', { params: { path }, body: { reply } });
    await reloadIssue();
  });

async function showTakeDown(): Promise<void> {
  approval.clear();
  await reloadIssue();
  // Undoing a take-down can bring back a reply that awaits approval, and its text comes with the details.
  if (currentIssue.value.replies.some((reply) => reply.awaits_approval)) await details.again();
}

/** Whether the user's reply will wait for approval, because the reporter withheld a detail from the company. */
const needsApproval = computed(
  () => isCompany && (details.value?.shares.length ?? 0) < Object.keys(PERSONAL_DETAILS).length,
);
const submitLabel = computed(() => {
  if (needsApproval.value) return TEXTS.sendReply;
  return currentIssue.value.state === 'new' ? TEXTS.takeUpAndPublish : TEXTS.saveAndPublish;
});

function writeNews(): News | undefined {
  const { number, summary = '', replies } = currentIssue.value;
  const visible = replies.filter(({ text }) => text);
  const lines = visible.map((reply) => `${day(reply.at).zh} ${formatReplyAuthor(reply).zh}：${reply.text ?? ''}`);
  return describeIssue(number, summary, lines);
}

interface IssueFields {
  summary: string;
  party: Party | '';
  due: string;
  text: string;
  speaker: Party | '';
  closes: boolean;
}
// The draft's key includes the issue's version, so an old draft never overwrites a colleague's later changes.
const { fields, clear } = useDraft<IssueFields>(`issue/${community}/${issue.number}/${issue.version}`, {
  summary: issue.summary ?? '',
  party: issue.party ?? '',
  due: issue.due,
  text: '',
  speaker: isChairOrMember ? 'owners_committee' : 'residents_committee',
  closes: issue.state === 'closed',
});
const parties = computed(() => toChoices(PARTIES).filter(({ value }) => !issue.list || value !== 'property_company'));
const { sending, problem, wrong, key, send } = useForm();

const nameDetails = (all: readonly PersonalDetail[]) => listed(all.map((detail) => PERSONAL_DETAILS[detail]));

function describeSharedDetails({ shares }: Schema<'IssueDetails'>): string {
  if (isCompany) {
    const hidden = (Object.keys(PERSONAL_DETAILS) as PersonalDetail[]).filter((detail) => !shares.includes(detail));
    if (hidden.length === 0) return '';
    return t(describeHidden(nameDetails(hidden))) + (hidden.includes('contact') ? t(TEXTS.askCommittee) : '');
  }

  if (issue.list) return '';
  const names = nameDetails(shares);
  const suffix =
    shares.length > 0
      ? bilingual(`，还有提出人的${names.zh}。`, `, and the reporter’s ${names.en}.`)
      : bilingual('；提出人没有同意把姓名、房号、电话告诉物业。', '; the reporter chose not to share their details.');
  return t(TEXTS.companySees) + t(suffix);
}

function describeDisclosure(due: Schema<'DueDay'>): string {
  const deadline = byDay(due.day);
  const law = citeLaw(due.citation);
  return t(
    bilingual(
      `如果是对公示内容的异议，${deadline.zh}要答复（${law.zh}）。`,
      `If this is an objection to published information, you must reply ${deadline.en} (${law.en}).`,
    ),
  );
}

async function saveAssignment(): Promise<void> {
  const { summary, party, due, version } = currentIssue.value;
  const body = { summary: fields.summary.trim(), party: fields.party, due: fields.due };
  if (body.summary === summary && body.party === party && body.due === due) return;

  try {
    currentIssue.value = await api.PUT('/api/v1/communities/{community}/issues/{issue}/assignment', {
      params: { path, header: { 'If-Match': `"${version}"` } },
      body,
    });
  } catch (reason) {
    if (!(reason instanceof Refused && reason.code === 'stale')) throw reason;
    await reloadIssue();
    throw new Refused('stale', t(TEXTS.editConflict));
  }
}

const publish = (): Promise<void> =>
  send(async () => {
    // The user cannot reply until the issue's text has loaded.
    if (!details.value) return;

    // A reply is required to close or reopen an issue, and for an objection that has no reply yet.
    const sendsReply =
      isCompany ||
      fields.text.trim() !== '' ||
      fields.closes !== (issue.state === 'closed') ||
      (issue.list !== undefined && currentIssue.value.replies.length === 0);

    const texts = { ...(!isCompany && { summary: fields.summary }), ...(sendsReply && { text: fields.text }) };
    const fieldErrors = findEmptyTexts(texts);
    if (!fields.party) fieldErrors.push({ pointer: '/party', detail: t(OBJECTION.choose) });
    if (!fields.due) fieldErrors.push({ pointer: '/due', detail: t(OBJECTION.missing) });
    refuseFields(FORM.fix, fieldErrors);

    if (!isCompany) await saveAssignment();
    if (sendsReply) {
      const body = { text: fields.text.trim(), closes: fields.closes, ...(!isCompany && { party: fields.speaker }) };
      await api.POST('/api/v1/communities/{community}/issues/{issue}/replies', {
        params: { path, header: key(body) },
        body,
      });
    }

    clear();
    emit('done', issue);
  });

/** Links the submit button to the form, because the buttons sit outside it, below both columns. */
const formId = useId();
const replyField = useTemplateRef<ComponentPublicInstance>('replyField');
function quoteResolution(resolution: string): void {
  if (!fields.text.includes(resolution)) fields.text = `${fields.text}\n${resolution}`.trim();
  // Focus the field, which scrolls it into view.
  const field: unknown = replyField.value?.$el;
  if (field instanceof HTMLElement) field.querySelector('textarea')?.focus();
}
</script>

<template>
  <DialogFrame
    :heading="t(formatIssueNumber(issue.number))"
    :hint="currentIssue.summary"
    :wide="canHandle"
    @close="close"
  >
    <div :class="{ 'issue-columns': canHandle }">
      <div>
        <AskedPart v-slot="{ value }" :asked="details">
          <template v-if="value">
            <StatementPart :statement="value" :at="issue.at" />
            <IssuePhoto
              v-for="(id, index) in value.photos"
              :key="id"
              :path="`/api/v1/communities/${community}/issues/${issue.number}/photos/${id}`"
              :name="`${t(PUBLIC.photo)} ${index + 1}`"
            />
            <p class="hint">{{ describeSharedDetails(value) }}</p>
          </template>
        </AskedPart>
        <template v-if="currentIssue.replies.length > 0">
          <h3>{{ t(PUBLIC.progress) }}</h3>
          <ol class="list">
            <li v-for="(reply, index) in currentIssue.replies" :key="index">
              <div class="grow">
                <strong>{{ t(formatReplyAuthor(reply)) }}</strong> <small>{{ t(day(reply.at)) }}</small>
                <ReplyText :reply="reply" :position="index + 1" :held="details.value?.held_replies" />
              </div>
              <button
                v-if="reply.awaits_approval && !isCompany"
                type="button"
                class="small-button"
                :disabled="approval.sending.value || !details.value"
                @click="approve(index + 1)"
              >
                {{ t(TEXTS.approveReply) }}
              </button>
              <TakeDownButton
                v-if="(reply.text || reply.taken_down || reply.awaits_approval) && !isCompany"
                :id="String(issue.number)"
                subject="issue"
                :number="index + 1"
                :name="reply.text"
                :mark="reply.taken_down"
                @done="showTakeDown"
              />
            </li>
          </ol>
          <FormProblem :problem="approval.problem.value" />
          <p v-if="isChairOrMember"><NewsButton :write="writeNews" /></p>
        </template>
        <IssueFollowUps
          v-if="!isCompany && currentIssue.state !== 'new'"
          :community="community"
          :issue="currentIssue"
          :can-create="isChairOrMember"
          @quote="quoteResolution"
        />
      </div>
      <form v-if="canHandle" :id="formId" class="issue-form" novalidate @submit.prevent="publish">
        <template v-if="!isCompany">
          <TextField
            v-model="fields.summary"
            :label="t(OBJECTION.summary)"
            :hint="t(TEXTS.summaryHint)"
            :wrong="wrong['summary']"
          />
          <ChoiceField
            v-model="fields.party"
            class="inline"
            :label="t(PUBLIC.responsibleParty)"
            :choices="parties"
            :wrong="wrong['party']"
          />
          <PartyWarning v-if="!fields.closes" :community="community" :party="fields.party" />
          <div class="field" :class="{ wrong: wrong['due'] }">
            <label for="issue-due">{{ t(PUBLIC.answerDue) }}</label>
            <input id="issue-due" v-model="fields.due" type="date" :aria-invalid="wrong['due'] ? true : undefined" />
            <p v-if="fields.due !== (currentIssue.first_due ?? currentIssue.due)" class="hint">
              {{ t(TEXTS.firstDueStays) }}
            </p>
            <p v-if="details.value?.disclosure_due" class="hint">
              {{ describeDisclosure(details.value.disclosure_due) }}
            </p>
            <p v-if="wrong['due']" class="complaint">✗ {{ wrong['due'] }}</p>
          </div>
        </template>
        <TextField
          ref="replyField"
          v-model="fields.text"
          :label="t(TEXTS.reply)"
          :hint="t(TEXTS.replyHint)"
          :lines="3"
          :most="2000"
          optional
          :wrong="wrong['text']"
        />
        <ChoiceField
          v-if="!isCompany && fields.text"
          v-model="fields.speaker"
          class="inline"
          :label="t(TEXTS.replyAuthor)"
          :hint="t(TEXTS.relayHint)"
          :choices="parties"
        />
        <label v-if="!issue.withdrawn_at" class="tick">
          <input v-model="fields.closes" type="checkbox" />{{ t(issue.list ? TEXTS.markResolved : TEXTS.closeIssue) }}
        </label>
        <p v-if="fields.text && !fields.closes && !issue.withdrawn_at && !issue.list" class="hint">
          {{ t(TEXTS.dueRunsOn) }}
        </p>
        <FormProblem :problem="problem" />
        <p class="hint">
          {{ t(needsApproval ? TEXTS.publishedAfterApproval : TEXTS.publishedAtOnce) }}
          {{ t(sendsNotices() ? TEXTS.raiserIsTold : TEXTS.raiserIsNotTold) }}
        </p>
      </form>
    </div>
    <div v-if="canHandle" class="actions">
      <button type="submit" :form="formId" class="button main" :disabled="sending || !details.value">
        {{ t(submitLabel) }}
      </button>
      <button type="button" class="button" @click="close">{{ t(DESK_TEXTS.cancel) }}</button>
    </div>
  </DialogFrame>
</template>
