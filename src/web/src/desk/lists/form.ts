/** The form fields of a consultation, and the templates for a new one. */
import type { Annex } from '../../base/annex.ts';
import type { Convener } from '../../base/conveners.ts';
import type { Part } from '../../base/extent.ts';
import { money } from '../../base/money.ts';
import { bilingual, chineseOnly, type Bilingual } from '../../i18n/text.ts';
import { readAmount } from '../items/amount.ts';
import { trimAnnexes } from '../items/offers.ts';
import type { PollText, Question } from '../items/questions.ts';
import { findGaps, GAP_START } from '../next-vote/leftovers.ts';
import lift from './lift.txt?raw';
import type { NamedList } from './list.ts';

export interface ListFields {
  /** Empty until a template is chosen. */
  purpose: NamedList['purpose'] | '';
  title: string;
  text: string;
  /** The values entered for the text's placeholders, keyed by placeholder name. */
  values: Record<string, string>;
  /** The contact person for owners. The service stores this as the last line of the text. */
  contact: string;
  extent: readonly Part[];
  annexes: readonly Annex[];
  /** Only for a survey. `options` has one option per line. */
  questions: { text: string; options: string; multiple?: boolean }[];
  /** Only for a recorded vote. Empty until the user has chosen. */
  subject: NonNullable<NamedList['subject']> | '';
  /** Empty until the community's default convener has loaded. */
  convener: Convener | '';
  days: number;
}

export const emptyList = (): ListFields => ({
  purpose: '',
  title: '',
  text: '',
  values: {},
  contact: '',
  extent: [],
  annexes: [],
  questions: [],
  subject: '',
  convener: '',
  days: 7,
});

/** The storage key under which the tab keeps an unsaved list. */
export const draftKey = (community: string): string => `list/new/${community}`;

const toQuestion = (text: string, options: string): ListFields['questions'][number] => ({
  text,
  options: options.split('|').join('\n'),
});

export const newQuestion = (): ListFields['questions'][number] => ({ text: '', options: '' });

/** These are only suggested, never prefilled, so that no question is published by accident. */
export const EXAMPLE_QUESTIONS = [
  toQuestion(chineseOnly('您对小区现在的管理和服务满意吗？'), chineseOnly('满意|一般|不满意')),
  toQuestion(chineseOnly('您最希望先解决哪件事？'), chineseOnly('停车|电梯|卫生和绿化|治安和门禁|房屋维修|其他')),
];

/** The suggested question for a survey that was started from an owner's issue. */
export const ISSUE_QUESTION = toQuestion(
  chineseOnly('您认为这件事要不要办？'),
  chineseOnly('要尽快办|可以缓一缓|不用办'),
);

export const USUAL_OPTIONS = [chineseOnly('赞成|不赞成|无所谓'), chineseOnly('满意|一般|不满意')].map((options) =>
  options.split('|'),
);

interface Template {
  readonly name: Bilingual;
  readonly use: Bilingual;
  readonly fill: () => Partial<ListFields>;
}

export const TEMPLATES = {
  opinion: {
    name: bilingual('意见调查', 'Survey'),
    use: bilingual(
      '先问问大家怎么想。不是表决，不产生决定',
      'Ask what owners think. It is not a vote and decides nothing',
    ),
    fill: () => ({
      purpose: 'opinion',
      text: chineseOnly('为了把小区的事办好，想先听听您的想法。请花一分钟回答下面的问题。'),
      questions: [newQuestion()],
    }),
  },
  comments: {
    name: bilingual('草案意见', 'Comments on a draft'),
    use: bilingual(
      '贴上草案，业主按段提意见，逐条答复',
      'Publish a draft, collect comments by paragraph, and reply to each',
    ),
    fill: () => ({ purpose: 'comments', days: 15 }),
  },
  lift: {
    name: bilingual('加装电梯', 'Adding a lift'),
    use: bilingual(
      '一个单元的业主逐户记名表决，不用全小区投票',
      'A recorded vote for the owners in one stairwell only',
    ),
    fill: () => ({
      purpose: 'signed_vote',
      subject: 'rebuilding',
      title: chineseOnly('是否同意加装电梯'),
      text: lift.trim(),
      days: 15,
    }),
  },
  signed_vote: {
    name: bilingual('其他记名表决', 'Another recorded vote'),
    use: bilingual(
      '一栋楼或一个单元自己的事，例如修屋顶',
      'For matters that concern one building or stairwell, such as roof repairs',
    ),
    fill: () => ({ purpose: 'signed_vote', days: 15 }),
  },
} satisfies Record<string, Template>;

/** Converts one matter of a poll into a recorded vote, including all texts and attachments that owners would have seen. */
export function fromPoll(poll: PollText, matter: Question | undefined): ListFields {
  const amount = matter?.amount ? chineseOnly(`金额：${money(matter.amount).zh}。`) : '';
  const annexes = [...poll.annexes, ...(matter?.annexes ?? [])];

  return {
    ...emptyList(),
    ...TEMPLATES.signed_vote.fill(),
    ...(matter && { subject: matter.subject as ListFields['subject'] }),
    title: matter?.title || poll.title,
    text: [poll.text, matter?.text, amount].filter(Boolean).join('\n'),
    extent: poll.extent,
    annexes: annexes.filter(({ sha256 }, index) => annexes.findIndex((other) => other.sha256 === sha256) === index),
    convener: poll.convener,
  };
}

const CONTACT_PREFIX = chineseOnly('有疑问请联系：');
const YUAN = chineseOnly('元');

export function toListFields(list: NamedList): ListFields {
  const lines = list.text.split('\n');
  const contact =
    list.purpose !== 'comments' && lines[lines.length - 1]?.startsWith(CONTACT_PREFIX)
      ? (lines.pop() ?? '').slice(CONTACT_PREFIX.length)
      : '';

  return {
    ...emptyList(),
    purpose: list.purpose,
    title: list.title,
    text: lines.join('\n'),
    contact,
    extent: list.extent,
    annexes: list.annexes,
    questions: list.questions.map((question) => ({ ...question, options: question.options.join('\n') })),
    subject: list.subject ?? '',
    convener: list.convener,
    days: list.days,
  };
}

/**
 * Formats the value as money if the placeholder asks for yuan. A value that is not a plain number is left as entered.
 */
function formatPlaceholderValue(placeholder: string, input: string): string {
  const parsed = placeholder.endsWith(YUAN) ? readAmount(input) : undefined;
  return parsed && 'fen' in parsed && parsed.fen !== null ? money(parsed.fen).zh : input.trim();
}

/** A placeholder without a value is left in the text. */
export function fillPlaceholders(text: string, values: ListFields['values']): string {
  const fill = (filled: string, name: string): string => {
    const placeholder = `${GAP_START}${name}\u3011`;
    const value = formatPlaceholderValue(name, values[name] ?? '');
    return value ? filled.split(placeholder).join(value) : filled;
  };
  return findGaps(text).reduce(fill, text);
}

/**
 * Splits the options at line breaks. A question needs at least two options, so a single line is split at commas and
 * similar separators.
 */
const toOptions = (lines: string): string[] =>
  lines.split(lines.trim().includes('\n') ? '\n' : /[,/;\u3001\uff0c\uff1b]/).flatMap((line) => line.trim() || []);

export function toRequestBody(fields: ListFields) {
  const { purpose, text, values, contact, questions, subject, convener } = fields;
  return {
    purpose: purpose || 'opinion',
    title: fields.title.trim(),
    text: `${fillPlaceholders(text, values).trim()}\n${contact.trim() && CONTACT_PREFIX + contact.trim()}`.trim(),
    extent: [...fields.extent],
    annexes: trimAnnexes(fields.annexes),
    days: fields.days,
    ...(convener && { convener }),
    ...(purpose === 'opinion' && {
      questions: questions.map((question) => ({
        ...question,
        text: question.text.trim(),
        options: toOptions(question.options),
      })),
    }),
    ...(purpose === 'signed_vote' && subject !== '' && { subject }),
  };
}
