/** Which lines of a list count, their totals and the verdict, by "The count" in docs/spec/evidence.md. */
import { majorityOf, type Subject } from '../outcome/law.ts';
import { readMatter, type MatterVerdict } from '../outcome/matter.ts';
import { equals, isWithin, sumOf, ZERO, type Weight } from '../outcome/weight.ts';
import type { Electorate, Flat, Line, Opening, Totals } from './list.ts';

export type LineStatus = 'counts' | 'replaced' | 'withdrawal' | 'lapsed';

/** A voter's position in the electorate, or the key that a former owner had. */
type Signer = number | string;

export interface Count {
  readonly totals: Omit<Totals, 'verdict'>;
  /** In the order of the lines. */
  readonly statuses: readonly LineStatus[];
}

const nameFlat = ({ building, stair, room }: Flat): string => JSON.stringify([building, stair, room]);

function groupBySigner(lines: readonly Line[], { voters, hasRoll, spellings }: Electorate): Map<Signer, Line[]> {
  const byKey = new Map(voters.map(({ key }, position) => [key, position]));
  const byFlat = new Map(
    voters.flatMap(({ units }, position) => units.map((unit) => [nameFlat(unit), position] as const)),
  );
  const spell = (name: string): string => spellings.get(name) ?? name;
  const groups = new Map<Signer, Line[]>();
  for (const line of lines) {
    const { holders, names } = line.sender ? { holders: [line.sender.holder], names: [line.sender.name] } : line;
    const hasSigner = (position: number): boolean => {
      const voter = voters[position];
      if (!voter) return false;
      return (
        voter.holders.some((holder) => holders.includes(holder)) ||
        voter.names.some((name) => names.map(spell).includes(spell(name)))
      );
    };
    const ofFlats = hasRoll ? line.units.flatMap((unit) => byFlat.get(nameFlat(unit)) ?? []).filter(hasSigner) : [];
    const positions = [byKey.get(line.voter) ?? [], ofFlats].flat();
    for (const signer of new Set<Signer>(positions.length > 0 ? positions : [line.voter])) {
      const group = groups.get(signer) ?? [];
      group.push(line);
      groups.set(signer, group);
    }
  }
  return groups;
}

function findStanding(lines: readonly Line[], corrected: ReadonlySet<number | undefined>): Line | undefined {
  let standing: Line | undefined;
  let latest = -Infinity;
  /** Of the direct lines that were not passed over; `undefined` for one without a sender. */
  const phones = new Set<string | undefined>();
  for (const line of lines) {
    const isDirect = line.enteredBy === undefined;
    const phone = line.sender?.phone;
    if (isDirect && line.sender?.isNumberChanged && phones.size > Number(phones.has(phone))) continue;
    if (isDirect) phones.add(phone);
    const date = corrected.has(line.number) ? -Infinity : line.signedAt;
    if (isDirect || date >= latest) [standing, latest] = [line, Math.max(latest, date)];
  }
  return standing;
}

const add = (one: Weight, other: Weight): Weight => ({
  people: one.people + other.people,
  area: one.area + other.area,
});

/**
 * Counts lines that are in the order of their numbers. The opening must have been compared with the end's totals, which
 * bounds its sizes.
 */
export function countLines({ purpose, questions }: Opening, lines: readonly Line[], electorate: Electorate): Count {
  const corrected = new Set(lines.map(({ corrects }) => corrects));
  const statuses = new Map<Line, LineStatus>();
  const counting = new Map<Signer, Line>();
  let lapsed = 0;
  for (const [signer, own] of groupBySigner(lines, electorate)) {
    const asVoter = typeof signer === 'number' ? 'counts' : 'lapsed';
    const standing = findStanding(own, corrected);
    const status = standing?.isWithdrawal ? 'withdrawal' : asVoter;
    if (standing) statuses.set(standing, status);
    if (standing && status === 'counts') counting.set(signer, standing);
    if (standing && status === 'lapsed') lapsed += 1;
    // A comment does not replace an earlier one.
    if (purpose === 'comments') own.forEach((line) => statuses.set(line, asVoter));
  }

  const voters = electorate.voters.map(({ area }, position) => ({
    weight: { people: 1n, area: BigInt(area) },
    line: counting.get(position),
  }));
  const weigh = (isAdded: (line: Line | undefined) => boolean): Weight =>
    voters.reduce((sum, { weight, line }) => (isAdded(line) ? add(sum, weight) : sum), ZERO);
  const answered = weigh((line) => line !== undefined);
  const silent = add(
    weigh((line) => line === undefined),
    electorate.others,
  );
  const byQuestion = questions.map(({ options }, question) => ({
    options: Array.from({ length: options }, (_, option) =>
      weigh((line) => line?.answers[question]?.includes(option) === true),
    ),
    skipped: weigh((line) => line !== undefined && !line.answers[question]?.length),
  }));
  return {
    totals: { entitled: add(answered, silent), answered, silent, lapsed, questions: byQuestion },
    statuses: lines.map((line) => statuses.get(line) ?? 'replaced'),
  };
}

/** Whether totals can be those of a list with this opening. */
export function areTotalsPossible({ questions, subject }: Opening, totals: Totals): boolean {
  const { answered, silent, entitled } = totals;
  const fits = ({ allowsSeveral, options }: Opening['questions'][number], index: number): boolean => {
    const own = totals.questions[index];
    if (own?.options.length !== options) return false;
    if (subject && (allowsSeveral || options !== 3 || !equals(own.skipped, ZERO))) return false;
    const parts = [...own.options, own.skipped];
    return allowsSeveral ? parts.every((part) => isWithin(part, answered)) : equals(sumOf(parts), answered);
  };
  const hasQuestions = totals.questions.length === questions.length && (!subject || questions.length === 1);
  return hasQuestions && equals(sumOf([answered, silent]), entitled) && questions.every(fits);
}

export function areTotalsEqual(one: Count['totals'], other: Count['totals']): boolean {
  const listWeights = ({ entitled, answered, silent, questions }: Count['totals']): Weight[] => [
    entitled,
    answered,
    silent,
    ...questions.flatMap(({ options, skipped }) => [...options, skipped]),
  ];
  const others = listWeights(other);
  return one.lapsed === other.lapsed && listWeights(one).every((weight, index) => equals(weight, others[index]));
}

/** The verdict of a signed vote with possible totals. */
export function decideList(subject: Subject, { entitled, answered, questions }: Totals): MatterVerdict {
  const [favour = ZERO, against = ZERO, abstain = ZERO] = questions[0]?.options ?? [];
  const turnout = { total: entitled, valid: answered, blank: ZERO, invalid: ZERO };
  return readMatter(majorityOf(subject), { turnout, favour, against, abstain }, answered).verdict;
}
