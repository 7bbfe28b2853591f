/**
 * What has to be said beside a result although nothing is wrong: how long people could vote, how voters were recognised,
 * and the second tally where the rules have one.
 */
import type { CredentialList } from '../election/credentials.ts';
import { followedChoice, followedCommittee, followedMatter } from '../outcome/following.ts';
import { choiceSentences, committeeSentence, matterSentence, participationSentence, SILENT_LABEL } from '../outcome/sentence.ts';
import { OutcomeFault, type BlankRule } from '../outcome/turnout.ts';
import { equals, lessOf, plus, ZERO, type Weight } from '../outcome/weight.ts';
import { said, type Said } from '../said.ts';
import type { Line, Participation } from './annex.ts';
import { sentenceOf, type ItemResult } from './decide.ts';
import { counting, type History } from './log.ts';
import type { Opening } from './opening.ts';
import type { RollTotals } from './roll.ts';
import type { Identification } from './identification.ts';
import type { Rules } from './rules.ts';

/** An item as the second tally has it; no sentences where no side leads that could be followed. */
export interface SecondItem {
  readonly title: string;
  readonly sentences: readonly Said[];
}

export interface Remarks {
  /** The rule set, and its keys whose values are only assumed. */
  readonly rules: { readonly id: string; readonly name: string; readonly assumed: readonly string[] } | undefined;
  /** Who could vote under both readings of the parking rule, where they differ. */
  readonly parking: RollTotals | undefined;
  /** From when until when people could vote, and whether as long as the rules want. The rules' days may be set aside with a reason. */
  readonly window:
    | { readonly from: number; readonly until: number; readonly min: number; readonly max: number; readonly isKept: boolean }
    | undefined;
  /** Cosigners of the opening who did not sign the head of the log: whoever forks a log has to do without them. */
  readonly uncosigned: readonly string[];
  /** Those who took part, by what proved who they were. */
  readonly levels: ReadonlyMap<Identification, Weight>;
  /** The same without paper voters, who only signed an envelope. */
  readonly ballotLevels: ReadonlyMap<Identification, Weight>;
  /** Whether the rule set lets the silent follow the majority in a second tally. */
  readonly hasSecondTally: boolean;
  /**
   * That tally, which needs the exact result. The silent count in it only with proof of delivery and a
   * warning, which no record holds: so this is with all of them, the most that there can be.
   */
  readonly second: { readonly silent: Weight; readonly items: readonly SecondItem[] } | undefined;
}

export const NO_REMARKS: Remarks = {
  rules: undefined,
  parking: undefined,
  window: undefined,
  uncosigned: [],
  levels: new Map(),
  ballotLevels: new Map(),
  hasSecondTally: false,
  second: undefined,
};

/** What a record that was read says of it. */
interface Told {
  readonly areas: CredentialList;
  readonly history: History;
  readonly opening: Opening | undefined;
  readonly roll: RollTotals | undefined;
  readonly cosigned: readonly string[];
  readonly lines: readonly Line[];
  readonly rules: Rules;
  readonly participation: Participation | undefined;
  readonly items: readonly ItemResult[] | undefined;
}

export function remarksOf(told: Told): Remarks {
  const { opening, roll, cosigned, rules } = told;
  const { id, name, assumed } = rules;
  const hasSecondTally = rules.nonResponse === 'follows_majority';
  return {
    rules: { id, name, assumed },
    parking: roll && !equals(roll.withParking, roll.withoutParking) ? roll : undefined,
    window: windowOf(told),
    uncosigned: (opening?.cosigners ?? []).map((own) => own.name).filter((own) => !cosigned.includes(own)),
    levels: levelsOf(told, told.history.papers),
    ballotLevels: levelsOf(told, []),
    hasSecondTally,
    second: hasSecondTally ? secondOf(told) : undefined,
  };
}

const DAY = 86_400_000;

function windowOf({ history, opening, rules }: Told): Remarks['window'] {
  if (history.opened === undefined || !opening) return undefined;
  const [from, planned] = [history.opened, opening.closing.at];
  const { min, max } = rules.voteWindow;
  const length = Math.max(planned - from, 0);
  return { from, until: history.extended ?? planned, min, max, isKept: length >= min * DAY && length <= max * DAY };
}

function levelsOf({ areas, history, lines }: Told, papers: Told['history']['papers']): Remarks['levels'] {
  const byIndex = new Map(lines.map(({ index, level }) => [index, level]));
  const levels = new Map<Identification, Weight>();
  for (const { index, credential } of [...counting(history), ...papers]) {
    const [level, area] = [byIndex.get(index), areas.find(credential)?.weight];
    if (!level || area === undefined) continue;
    const sum = levels.get(level) ?? ZERO;
    levels.set(level, plus(sum, { people: 1n, area }) ?? sum);
  }
  return levels;
}

function secondOf({ rules, participation, items }: Told): Remarks['second'] {
  if (!participation || !items) return undefined;
  const silent = lessOf(participation.entitled, participation.tookPart);
  try {
    return { silent, items: items.map((item) => ({ title: item.title, sentences: followed(item, silent, rules.blank) })) };
  } catch (error) {
    if (error instanceof OutcomeFault) return undefined;
    throw error;
  }
}

/** What would follow for an item, labelled so that it is never taken for the result. */
function followed(item: ItemResult, silent: Weight, blank: BlankRule): Said[] {
  const turnout = item.turnout.both;
  const votes = item.options.map(({ both }) => both);
  const label = ({ zh, en }: Said): Said => said(SILENT_LABEL.zh + zh, SILENT_LABEL.en + en);
  if (item.type === 'committee') {
    const positions = item.struck.map(({ candidate }) => candidate);
    const { favour, reading } = followedCommittee(item.committee, turnout, votes, positions, silent);
    return [
      participationSentence(reading.tookPart, turnout.total),
      committeeSentence(item.committee.seats, reading),
      ...item.options.map(({ name }, at) => sentenceOf(name, favour[at] as Weight, reading, at, item.struck)),
    ].map(label);
  }
  if (item.type === 'choice') {
    const own = followedChoice(item.majority, { turnout, answers: votes }, blank, silent);
    if (!own) return [];
    const names = item.options.map(({ name }) => name);
    return [participationSentence(own.reading.tookPart, turnout.total), ...choiceSentences(item.title, item.majority, names, own.favour, own.reading)].map(label);
  }
  const [favour, against, abstain] = votes as [Weight, Weight, Weight];
  const own = followedMatter(item.majority, { turnout, favour, against, abstain }, blank, silent);
  if (!own) return [];
  return [
    participationSentence(own.reading.tookPart, turnout.total),
    matterSentence(item.title, item.majority, own.favour[0] as Weight, own.reading),
  ].map(label);
}
