/** Counts, for each voting channel, the voters whose choice can be deduced from a record's totals. */
import type { PointText } from '../../crypto/group.ts';
import { countExposed, type Answers } from '../exposure/count.ts';
import { ZERO } from '../outcome/weight.ts';
import type { Sides } from './audit.ts';
import { counting, type History } from './log.ts';
import type { Sheet } from './paper.ts';

/** Lower bounds per channel. A value is undefined if the record has no totals for that channel. */
export interface ExposedVoters {
  readonly electronic?: number | undefined;
  readonly paper?: number | undefined;
}

/** The record must already have passed the audit. */
export function countExposedVoters(history: History, [people, area]: Sides, sheet: Sheet | undefined): ExposedVoters {
  const areasOf = (votes: readonly { readonly credential: PointText }[]): bigint[] =>
    votes.flatMap(({ credential }) => area.facts.credentials.find(credential)?.weight ?? []);
  const areMarks = (at: number): boolean => people.facts.election?.parameters.questions[at]?.blank === true;

  const [byPeople, byArea] = [people, area].map(({ report: { totals } }) =>
    totals?.source === 'published' ? totals.rows : undefined,
  );
  const ballots =
    byArea &&
    byPeople?.map((row, at): Answers => {
      const totals = row.map((count, answer) => ({ people: count, area: byArea[at]?.[answer] ?? 0n }));
      // Where a question may be left blank, that total comes first.
      const first = Number(areMarks(at));
      return { areMarks: areMarks(at), options: totals.slice(first), empty: [...totals.slice(0, first), ZERO] };
    });

  const papers = sheet?.questions.map(
    ({ options, blank, invalid }, at): Answers => ({ areMarks: areMarks(at), options, empty: [blank, invalid] }),
  );

  return {
    electronic: ballots && countExposed(areasOf(counting(history)), ballots),
    paper: papers && countExposed(areasOf(history.papers), papers),
  };
}
