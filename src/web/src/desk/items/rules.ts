/** The rules of a poll: their values in words, what a choice means, and what they allow a committee. */
import type { Schema } from '../../base/asked.ts';
import { said, type Said } from '../../audit/said.ts';
import { extentSaid, type Part } from '../../base/extent.ts';
import { valueSaid } from '../../public/items/value.ts';
import { VALUES } from '../../public/items/words.ts';
import { METHOD } from './voting-method.ts';

type Rules = readonly Schema<'Rule'>[];

export const wordsOf = (key: string, value: unknown): Said =>
  (typeof value === 'string' ? VALUES[value] : undefined) ?? valueSaid(key, value);

const valueOf = (rules: Rules, key: string): unknown => rules.find((own) => own.key === key)?.value;

/** A number within a rule, e.g. the least number of seats. */
function numberIn(value: unknown, name: string, usual: number): number {
  const own =
    typeof value === 'object' && value !== null ? (value as Readonly<Record<string, unknown>>)[name] : undefined;
  return typeof own === 'number' ? own : usual;
}

/** The numbers of seats that a whole committee may have. */
export function seatsAllowed(rules: Rules): readonly number[] {
  const seats = valueOf(rules, 'seats');
  const [least, most, small] = [
    numberIn(seats, 'min', 5),
    numberIn(seats, 'max', 11),
    numberIn(seats, 'small_seats', 0),
  ];
  const all = Array.from({ length: Math.floor((most - least) / 2) + 1 }, (_, index) => least + 2 * index);
  return small > 0 ? [small, ...all] : all;
}

/** The most alternates for so many seats. */
export function alternatesAllowed(rules: Rules): (seats: number) => number {
  const rule = valueOf(rules, 'alternates');
  return (seats) => (rule === 'none' ? 0 : rule === 'half_of_seats' ? Math.floor(seats / 2) : seats);
}

/** How many rules no text fixes. */
export const assumed = (rules: Rules): number => rules.filter((own) => own.basis === 'A').length;

const mostNamed = (seats: number): Said =>
  said(`选委员：一张票最多选 ${seats} 人，可以少选。`, `Committee: a ballot names at most ${seats}.`);

/** The rules in a few sentences: enough for most people. `seats` is left out where nobody is elected. */
export function summaryOf(
  rules: Rules,
  extent: readonly Part[] | undefined,
  seats?: number,
  isPaperOnly = false,
): readonly Said[] {
  const of = (key: string): Said => wordsOf(key, valueOf(rules, key));
  const [roll, candidates, notice, window] = [
    of('roll_publish_days'),
    of('candidate_publish_days'),
    of('notice_days'),
    of('vote_window_days'),
  ];
  const [channel, revote, parking] = [
    isPaperOnly ? METHOD.paperOnly : of('channel'),
    of('revote'),
    of('parking_as_area'),
  ];
  const each = valueOf(rules, 'candidate_vote') === 'each';
  const onEach = said(
    '选委员：对每位候选人投同意、反对或弃权。',
    'Committee: for, against or abstain on each candidate.',
  );
  const listed =
    seats === undefined
      ? { zh: '', en: '' }
      : said(`候选人公示 ${candidates.zh}，`, `, the candidates for ${candidates.en}`);
  const owners = extent?.length
    ? said(`${extentSaid(extent).zh}的业主`, `the owners of ${extentSaid(extent).en}`)
    : said('全体业主', 'all owners');
  return [
    said(
      `${owners.zh}中，人数、面积都有三分之二以上参加，表决才有效。`,
      `The vote is valid if at least two thirds of ${owners.en} take part, by people and by area.`,
    ),
    said(
      `名册公示 ${roll.zh}，${listed.zh}会议提前 ${notice.zh}公告。`,
      `The roll is displayed for ${roll.en}${listed.en}; the meeting is announced ${notice.en} before.`,
    ),
    said(`投票 ${window.zh}。${channel.zh}。`, `Voting lasts ${window.en} days. Voting methods: ${channel.en}.`),
    said(`重新投票：${revote.zh}。`, `Voting again: ${revote.en}.`),
    ...(seats === undefined ? [] : [each ? onEach : mostNamed(seats)]),
    said(`算票数时，车位面积${parking.zh}。`, `For the votes, the area of parking ${parking.en}.`),
  ];
}
