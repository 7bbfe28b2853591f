/** Recounts a consultation's responses and derives the verdict. See "The count" in docs/spec/evidence.md. */
import { majorityOf, type Subject } from '../outcome/law.ts';
import { readMatter, type MatterVerdict } from '../outcome/matter.ts';
import { add, equals, ZERO, type Weight } from '../outcome/weight.ts';
import type { Electorate, Flat, Line, Opening, Totals, Voter } from './list.ts';
import {
  countMarks,
  isDirect,
  listMarks,
  preferOwnResponses,
  type ResponseCounts,
  type Mark,
  type Standing,
} from './marks.ts';

export type ResponseStatus = 'counts' | 'replaced' | 'withdrawal' | 'lapsed';

/** A voter's position in the electorate, or the key that a former owner had. */
type Signer = number | string;

/** Findings from the responses that show how far staff actions affected the result. */
export interface Conduct {
  readonly lines: ResponseCounts;
  /**
   * The verdict if owners' direct responses took priority and changed phone numbers were ignored. Set only if it
   * differs.
   */
  readonly verdictByOwnLines: MatterVerdict | undefined;
  /** The number of voters whose flats, names or area changed between their response and the count. */
  readonly changedVoters: number;
}

/** A voter and their counted response. */
export interface CountedResponse {
  readonly voter: Voter;
  readonly line: Line;
  readonly marks: readonly Mark[];
}

export interface Count {
  readonly totals: Omit<Totals, 'verdict'>;
  /** The status of each response, in response order. */
  readonly statuses: readonly ResponseStatus[];
  /** The counted responses, in electorate order. */
  readonly counted: readonly CountedResponse[];
  readonly conduct: Conduct;
}

export const nameFlat = ({ building, stair, room }: Flat): string => JSON.stringify([building, stair, room]);

/** Whether the flats, names and area recorded with a response still match the voter's. */
export const matchesResponse = (voter: Voter, line: Line): boolean =>
  voter.area === line.area && JSON.stringify([voter.units, voter.names]) === JSON.stringify([line.units, line.names]);

function groupBySigner(lines: readonly Line[], { voters, hasRoll, spellings }: Electorate): Map<Signer, Line[]> {
  const byKey = new Map(voters.map(({ key }, position) => [key, position]));
  const byFlat = new Map(
    voters.flatMap(({ units }, position) => units.map((unit) => [nameFlat(unit), position] as const)),
  );
  const normalizeName = (name: string): string => spellings.get(name) ?? name;

  const groups = new Map<Signer, Line[]>();
  for (const line of lines) {
    const { holders, names } = line.sender ? { holders: [line.sender.holder], names: [line.sender.name] } : line;
    const hasSigner = (position: number): boolean => {
      const voter = voters[position];
      if (!voter) return false;
      return (
        voter.holders.some((holder) => holders.includes(holder)) ||
        voter.names.some((name) => names.map(normalizeName).includes(normalizeName(name)))
      );
    };

    const flatOwners = hasRoll ? line.units.flatMap((unit) => byFlat.get(nameFlat(unit)) ?? []).filter(hasSigner) : [];
    const positions = [byKey.get(line.voter) ?? [], flatOwners].flat();
    for (const signer of new Set<Signer>(positions.length > 0 ? positions : [line.voter])) {
      const group = groups.get(signer) ?? [];
      group.push(line);
      groups.set(signer, group);
    }
  }
  return groups;
}

function findEffectiveResponse(
  lines: readonly Line[],
  corrected: ReadonlySet<number | undefined>,
): Standing | undefined {
  const admitted: Line[] = [];
  let standing: Line | undefined;
  let latest = -Infinity;
  /** The phones that sent the accepted direct responses. A response without a sender adds `undefined`. */
  const phones = new Set<string | undefined>();

  for (const line of lines) {
    const phone = line.sender?.phone;
    if (isDirect(line) && line.sender?.isNumberChanged && phones.size > Number(phones.has(phone))) continue;

    admitted.push(line);
    if (isDirect(line)) phones.add(phone);

    const date = corrected.has(line.number) ? -Infinity : line.signedAt;
    if (isDirect(line) || date >= latest) {
      standing = line;
      latest = Math.max(latest, date);
    }
  }

  return standing && { line: standing, admitted, hasSkipped: admitted.length < lines.length };
}

/**
 * Counts responses, which must be sorted by number. Check the opening against the signed totals first, because that
 * limits how many options it can declare.
 */
export function tallyResponses(opening: Opening, lines: readonly Line[], electorate: Electorate): Count {
  const corrected = new Set(lines.map(({ corrects }) => corrects));
  const statuses = new Map<Line, ResponseStatus>();
  const standings = new Map<Signer, Standing>();
  const ownStandings = new Map<Signer, Standing>();

  for (const [signer, signerLines] of groupBySigner(lines, electorate)) {
    const status = typeof signer === 'number' ? 'counts' : 'lapsed';
    const standing = findEffectiveResponse(signerLines, corrected);
    if (standing) {
      standings.set(signer, standing);
      statuses.set(standing.line, standing.line.isWithdrawal ? 'withdrawal' : status);
    }
    // A comment does not replace an earlier one.
    if (opening.purpose === 'comments') signerLines.forEach((line) => statuses.set(line, status));

    const ownStanding = findEffectiveResponse(preferOwnResponses(signerLines), corrected);
    if (ownStanding) ownStandings.set(signer, ownStanding);
  }

  const counted = electorate.voters.flatMap((voter, position): CountedResponse[] => {
    const standing = standings.get(position);
    return standing && !standing.line.isWithdrawal
      ? [{ voter, line: standing.line, marks: listMarks(standing, opening) }]
      : [];
  });

  const { subject } = opening;
  const totals = addUp(opening, electorate, standings);
  const verdict = subject && decideConsultation(subject, totals);
  const ownVerdict = subject && decideConsultation(subject, addUp(opening, electorate, ownStandings));
  const conduct = {
    lines: countMarks(standings, corrected, opening),
    verdictByOwnLines: ownVerdict === verdict ? undefined : ownVerdict,
    changedVoters: counted.filter(({ voter, line }) => !matchesResponse(voter, line)).length,
  };
  return { totals, statuses: lines.map((line) => statuses.get(line) ?? 'replaced'), counted, conduct };
}

function addUp(
  { questions }: Opening,
  electorate: Electorate,
  standings: ReadonlyMap<Signer, Standing>,
): Count['totals'] {
  const counting = new Map([...standings].filter(([, { line }]) => !line.isWithdrawal));
  const lapsed = [...counting.keys()].filter((signer) => typeof signer === 'string').length;

  const voters = electorate.voters.map(({ area }, position) => ({
    weight: { people: 1n, area: BigInt(area) },
    line: counting.get(position)?.line,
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
  return { entitled: add(answered, silent), answered, silent, lapsed, questions: byQuestion };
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

/** Returns the verdict of a recorded vote. The totals must already have been validated. */
export function decideConsultation(
  subject: Subject,
  { entitled, answered, questions }: Count['totals'],
): MatterVerdict {
  const [favour = ZERO, against = ZERO, abstain = ZERO] = questions[0]?.options ?? [];
  const turnout = { total: entitled, valid: answered, blank: ZERO, invalid: ZERO };
  return readMatter(majorityOf(subject), { turnout, favour, against, abstain }, answered).verdict;
}
