/**
 * The gaps of a draft as fields with a label. What stands before a gap says what belongs into it; the same thing is
 * asked once.
 */
import { said, type Said } from '../../audit/said.ts';
import { dayNamed } from '../../base/figures.ts';
import type { NoticePart } from '../../base/notice.ts';
import { PARTS, T } from './words.ts';

export interface Gap {
  /**
   * The same for all gaps that take one value. `name`, `phone`, `place` and `boxes` are those of the poll's contact.
   */
  readonly key: string;
  readonly label: Said;
  readonly example?: Said;
  readonly lines?: number;
  /** Its value is picked from a calendar: `2026-06-01`. */
  readonly isDate?: boolean;
}

const UNTIL = said(
  '一般留 7 天以上。写上哪年哪月哪日。',
  'Usually 7 days or more after it is posted; in Chinese, as the notice is',
);
const NAMES = said('几个人的，用顿号隔开。', 'All names in a row.');
const PLACE = said('例：社区服务站', 'For example: the community office');

/** `after` has the words before the gap, with a bar between several. The first that fits counts. */
const KNOWN: readonly (Gap & { readonly after: Said })[] = [
  {
    key: 'name',
    after: said('受理人：', 'contact'),
    label: said('联系人', 'Contact'),
    example: said('例：王书记', 'For example: Secretary Wang'),
  },
  {
    key: 'phone',
    after: said('电话：|请打电话 ', 'phone'),
    label: said('联系电话', 'Telephone'),
    example: said('例：0431-88880000', 'For example: 0431-88880000'),
  },
  {
    key: 'place',
    after: said('联系地点：|；地点：|也可以到', 'place'),
    label: said('联系地点', 'Where to find the contact'),
    example: PLACE,
  },
  {
    key: 'boxes',
    after: said('投票箱在：', 'boxes'),
    label: said('投票箱放在哪里', 'Where the ballot boxes are'),
    example: PLACE,
  },
  { key: 'venue', after: said('地点：', 'venue'), label: said('在哪里举行', 'Where it takes place'), example: PLACE },
  {
    key: 'formed',
    after: said('筹备组已于', 'formed'),
    label: said('筹备组哪天成立的', 'When the group was formed'),
    isDate: true,
  },
  {
    key: 'chairs',
    after: said('组长：', 'chair'),
    label: said('筹备组组长是谁', 'Who chairs the group'),
    example: NAMES,
  },
  {
    key: 'members',
    after: said('成员：', 'members'),
    label: said('筹备组成员有谁', 'The members of the group'),
    example: NAMES,
  },
  // Drafts from earlier releases use the second term.
  {
    key: 'tellers',
    after: said('计票人：|监票人：', 'tellers'),
    label: said('计票人有谁', 'The tellers'),
    example: NAMES,
  },
  {
    key: 'until',
    after: said('请在', 'until'),
    label: said('有异议的，哪天以前提', 'Deadline for objections'),
    example: UNTIL,
  },
  {
    key: 'opening',
    after: said('开箱时间：', 'opening'),
    label: said('什么时候开箱', 'When the boxes are opened'),
    example: said('写上哪天几点，要在投票截止以后。', 'Day and hour, after the end of the voting'),
  },
  { key: 'filed', after: said('已于', 'filed'), label: said('哪天备案的', 'When it was filed'), isDate: true },
  { key: 'office', after: said('向', 'office'), label: said('向哪个单位备案的', 'With which office it was filed') },
  {
    key: 'correction',
    after: said('内容不变：', 'correction'),
    label: said('哪里写错了，应该怎么写', 'What is wrong, and what is right'),
    lines: 4,
  },
];

/** A gap of the service, or a named one that came along with the text of a template. */
const GAP = /【请填写(?:：([^】]*))?】/g;

function identify(part: string, before: string, name: string | undefined): Gap {
  if (name) return { key: `named/${name}`, label: said(name, name) };
  const known = KNOWN.find(({ after }) => after.zh.split('|').some((words) => before.endsWith(words)));
  return known ?? { key: `${part}/${before.length}`, label: PARTS[part] ?? T.text, lines: 3 };
}

/** The gaps of a draft, each once, in the order of its text. */
export function listGaps(parts: readonly NoticePart[]): Gap[] {
  const all = parts.flatMap(({ part, text }) =>
    Array.from(text.matchAll(GAP), (match) => identify(part, text.slice(0, match.index), match[1])),
  );
  return [...new Map(all.map((gap) => [gap.key, gap])).values()];
}

function formatValue({ key, isDate }: Gap, values: Readonly<Record<string, string>>): string {
  const value = values[key]?.trim() ?? '';
  if (!isDate) return value;
  return /^\d{4}-\d\d-\d\d$/.test(value) ? dayNamed(value).zh : '';
}

/** The parts with these values, by the keys of their gaps. A gap without a value stays. */
export function fillGaps<Part extends NoticePart>(
  parts: readonly Part[],
  values: Readonly<Record<string, string>>,
): Part[] {
  const fill = ({ part, text }: Part): string =>
    text.replace(
      GAP,
      (gap: string, name: string | undefined, at: number) =>
        formatValue(identify(part, text.slice(0, at), name), values) || gap,
    );
  return parts.map((part) => ({ ...part, text: fill(part) }));
}
