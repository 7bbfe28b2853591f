/** Converts an owner's issues and objections to rows for My Home. */
import type { Schema } from '../../base/query.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import { ABOUT, DECISIONS, W as OBJECTION_TEXTS } from '../../public/objections/words.ts';
import type { CardRow } from '../me/thing.ts';
import { formatIssueNumber } from './issue.ts';
import { OWN, PARTIES, TEXTS } from './words.ts';

const MAX_QUOTED = 40;

function shorten(text: string): string {
  const characters = [...(text.split('\n')[0] ?? '')];
  return characters.length > MAX_QUOTED ? `${characters.slice(0, MAX_QUOTED).join('')}…` : characters.join('');
}

const quote = (text: string): Bilingual => bilingual(`“${shorten(text)}”`, `“${shorten(text)}”`);
const label = (name: Bilingual, value: Bilingual): Bilingual =>
  bilingual(`${name.zh}：${value.zh}`, `${name.en}: ${value.en}`);
const asWritten = (text: string): Bilingual => bilingual(text, text);

/** Anybody can type an owner's name and number, so only a statement made after signing in is called the owner's. */
function describeStatement(
  statement: Schema<'OwnIssue' | 'OwnObjection'>,
  ownLabel: Bilingual,
  subject: Bilingual,
): Pick<CardRow, 'title' | 'lines'> {
  const words = quote(statement.text);
  return statement.signed_in
    ? { title: label(ownLabel, subject), lines: [words] }
    : { title: label(OWN.inMyName, subject), lines: [words, OWN.unconfirmed] };
}

function tagIssue({ state, list, overdue, withdrawn }: Schema<'OwnIssue'>): CardRow['tag'] {
  if (withdrawn) return { words: OBJECTION_TEXTS.withdrawn, tone: '' };
  if (state === 'closed') return { words: list ? TEXTS.answered : TEXTS.closed, tone: 'good' };
  if (overdue) return { words: TEXTS.overdue, tone: 'warn' };
  return { words: state === 'new' ? TEXTS.waiting : TEXTS.open, tone: 'warn' };
}

export function describeOwnIssue(issue: Schema<'OwnIssue'>): CardRow {
  const { number, list, summary, reply, at } = issue;
  const author =
    reply &&
    (reply.relayed
      ? bilingual(`${PARTIES[reply.party].zh}（代录）`, `${PARTIES[reply.party].en} (entered by staff)`)
      : PARTIES[reply.party]);
  return {
    ...describeStatement(
      issue,
      list ? TEXTS.myObjection : TEXTS.myIssues,
      summary ? asWritten(summary) : formatIssueNumber(number),
    ),
    at,
    tag: tagIssue(issue),
    reply: issue.is_last_reply_taken_down
      ? TEXTS.replyTakenDown
      : reply && author && label(author, asWritten(shorten(reply.text))),
    href: `#/issues/${number}`,
  };
}

export function tagObjection({ decision, withdrawn }: Schema<'OwnObjection'>): NonNullable<CardRow['tag']> {
  if (decision) return { words: DECISIONS[decision] ?? TEXTS.answered, tone: decision === 'rejected' ? '' : 'good' };
  return withdrawn ? { words: OBJECTION_TEXTS.withdrawn, tone: '' } : { words: OBJECTION_TEXTS.waits, tone: 'warn' };
}

export function describeOwnObjection(objection: Schema<'OwnObjection'>): CardRow {
  const { poll, number, about, answer, at } = objection;
  return {
    ...describeStatement(objection, TEXTS.myObjection, ABOUT[about] ?? formatIssueNumber(number)),
    at,
    tag: tagObjection(objection),
    reply: answer === undefined ? undefined : label(OBJECTION_TEXTS.answer, asWritten(shorten(answer))),
    href: `#/issues/poll/${poll}/${number}`,
  };
}
