/**
 * Turns a draft's placeholders into labelled fields. A placeholder is identified by the text before it, and repeated
 * placeholders share one field.
 */
import { dayNamed } from '../../base/figures.ts';
import type { NoticePart } from '../../base/notice.ts';
import { bilingual, chineseOnly, type Bilingual } from '../../i18n/text.ts';
import { isPastDay } from '../local-time.ts';
import { formatToday } from './known.ts';
import { PARTS, TEXTS } from './words.ts';

export interface Gap {
  /** Placeholders with the same key share a value. `name`, `phone`, `place` and `boxes` refer to the poll's contact. */
  readonly key: string;
  readonly label: Bilingual;
  readonly example?: Bilingual;
  readonly lines?: number;
  /** Whether the value is the day of a past event. It comes from a date picker, in the format `2026-06-01`. */
  readonly isDate?: boolean;
}

const DEADLINE_HINT = bilingual(
  '一般留 7 天以上。写上哪年哪月哪日。',
  'Allow at least 7 days after posting in most cases. Write the year, month and day in Chinese.',
);
const NAMES_HINT = bilingual('几个人的，用顿号隔开。', 'List all names on one line.');
const PLACE_HINT = bilingual('例：社区服务站', 'For example: the community office');

/** `after` lists the phrases that can precede the placeholder, separated by `|`. The first matching entry is used. */
const KNOWN_PLACEHOLDERS: readonly (Gap & { readonly after: string })[] = [
  {
    key: 'name',
    after: chineseOnly('受理人：'),
    label: bilingual('联系人', 'Contact'),
    example: bilingual('例：王书记', 'For example: Secretary Wang'),
  },
  {
    key: 'phone',
    after: chineseOnly('电话：|请打电话 '),
    label: bilingual('联系电话', 'Telephone'),
    example: bilingual('例：0431-88880000', 'For example: 0431-88880000'),
  },
  {
    key: 'place',
    after: chineseOnly('联系地点：|；地点：|也可以到'),
    label: bilingual('联系地点', 'Where to find the contact'),
    example: PLACE_HINT,
  },
  {
    key: 'boxes',
    after: chineseOnly('投票箱在：'),
    label: bilingual('投票箱放在哪里', 'Where the ballot boxes are'),
    example: PLACE_HINT,
  },
  {
    key: 'venue',
    after: chineseOnly('地点：'),
    label: bilingual('在哪里举行', 'Where it takes place'),
    example: PLACE_HINT,
  },
  {
    key: 'formed',
    after: chineseOnly('筹备组已于'),
    label: bilingual('筹备组哪天成立的', 'When the group was formed'),
    isDate: true,
  },
  {
    key: 'chairs',
    after: chineseOnly('组长：'),
    label: bilingual('筹备组组长是谁', 'Who chairs the group'),
    example: NAMES_HINT,
  },
  {
    key: 'members',
    after: chineseOnly('成员：'),
    label: bilingual('筹备组成员有谁', 'The members of the group'),
    example: NAMES_HINT,
  },
  // Drafts from earlier releases use the second term.
  {
    key: 'tellers',
    after: chineseOnly('计票人：|监票人：'),
    label: bilingual('计票人有谁', 'The tellers'),
    example: NAMES_HINT,
  },
  {
    key: 'until',
    after: chineseOnly('请在'),
    label: bilingual('有异议的，哪天以前提', 'Deadline for objections'),
    example: DEADLINE_HINT,
  },
  {
    key: 'opening',
    after: chineseOnly('开箱时间：'),
    label: bilingual('什么时候开箱', 'When the boxes are opened'),
    example: bilingual('写上哪天几点，要在投票截止以后。', 'Enter a date and time after voting ends.'),
  },
  { key: 'filed', after: chineseOnly('已于'), label: bilingual('哪天备案的', 'When it was filed'), isDate: true },
  { key: 'office', after: chineseOnly('向'), label: bilingual('向哪个单位备案的', 'Office it was filed with') },
  {
    key: 'correction',
    after: chineseOnly('内容不变：'),
    label: bilingual('哪里写错了，应该怎么写', 'The mistake and its correction'),
    lines: 4,
  },
];

/** Matches an unnamed placeholder from the server, or a named one from a template. */
const GAP = /【请填写(?:：([^】]*))?】/g;

function identifyPlaceholder(part: string, before: string, name: string | undefined): Gap {
  if (name) return { key: `named/${name}`, label: bilingual(name, name) };
  const known = KNOWN_PLACEHOLDERS.find(({ after }) => after.split('|').some((words) => before.endsWith(words)));
  return known ?? { key: `${part}/${before.length}`, label: PARTS[part] ?? TEXTS.text, lines: 3 };
}

/** Returns the distinct placeholders of a draft, in order of appearance. */
export function listPlaceholders(parts: readonly NoticePart[]): Gap[] {
  const all = parts.flatMap(({ part, text }) =>
    Array.from(text.matchAll(GAP), (match) => identifyPlaceholder(part, text.slice(0, match.index), match[1])),
  );
  return [...new Map(all.map((gap) => [gap.key, gap])).values()];
}

/** Returns the text for a placeholder, which is empty if its value is missing or unusable. */
export function formatValue({ key, isDate }: Gap, values: Readonly<Record<string, string>>): string {
  const value = values[key]?.trim() ?? '';
  if (!isDate) return value;
  return isPastDay(value) ? dayNamed(value).zh : '';
}

/**
 * Returns the text to show and save. Placeholders without a value are left in place, and a notice bears the date on
 * which it is finalised.
 */
export function fillForToday<Part extends NoticePart>(
  parts: readonly Part[],
  values: Readonly<Record<string, string>>,
): Part[] {
  const fill = ({ part, text }: Part): string =>
    text.replace(
      GAP,
      (gap: string, name: string | undefined, offset: number) =>
        formatValue(identifyPlaceholder(part, text.slice(0, offset), name), values) || gap,
    );
  return parts.map((part) => ({ ...part, text: part.part === 'date' ? formatToday() : fill(part) }));
}
