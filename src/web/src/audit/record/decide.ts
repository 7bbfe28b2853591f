/**
 * From the decrypted totals and the sheet of the paper ballots to what was decided.
 *
 * Electronic and paper are kept apart as far as they go and added only where the law counts: who took part, and who was in favour.
 */
import { allowsBlank, ciphertextsOf, type Question } from '../../crypto/election.ts';
import type { Rows } from '../election/tally.ts';
import { decideChoice, type ChoiceReading } from '../outcome/choice.ts';
import { decideCommittee, type Committee, type CommitteeReading } from '../outcome/committee.ts';
import { majorityOf, type Majority, type Subject } from '../outcome/law.ts';
import { decideMatter, optionsDiffer, type MatterReading } from '../outcome/matter.ts';
import { choiceSentences, committeeSentence, extentSentence, READING_LABELS, SENTENCES, struckSentence, type Sentences } from '../outcome/sentence.ts';
import { addChecked, otherRule, OutcomeFault, withPaper, type BlankRule, type Readings, type Turnout } from '../outcome/turnout.ts';
import { equals, minus, plus, sumOf, ZERO, type Weight } from '../outcome/weight.ts';
import { nth, said, type Said } from '../said.ts';
import { labelExtent, type ChoiceItem } from './agenda.ts';
import type { Participation } from './annex.ts';
import { committeeOf, labelsOf, listAnswers, type Item, type Package } from './package.ts';
import type { Counted } from './paper.ts';
import type { Rules } from './rules.ts';
import type { Strike } from './strikes.ts';

/** Something by which way: ballots decrypted, paper by the sheet, and both. */
export interface ByChannel<T> {
  readonly electronic: T;
  readonly paper: T;
  readonly both: T;
}

/** Votes for one answer: `favour`, `against` or `abstain`, or a candidate's name as the ballot has it. */
export interface OptionTotals extends ByChannel<Weight> {
  readonly name: string;
}

/** `implied`: the head counts settle an outcome. `attested`: they allow it, and only the full record proves it. */
export type AreaCheck = 'implied' | 'attested';

interface Decided {
  readonly title: string;
  readonly turnout: ByChannel<Turnout>;
  readonly options: readonly OptionTotals[];
  /** Whether enough took part, what became of it, and of every candidate in the published order. */
  readonly sentences: readonly Said[];
  /** An annulled item keeps its figures and sentences, but has no winner. */
  readonly isAnnulled?: boolean;
  /** Present if the item has only head counts, and thus an area of 1 for each voter. */
  readonly areaCheck?: AreaCheck;
}

export interface MatterResult extends Decided {
  readonly type: 'matter';
  readonly subject: Subject;
  readonly majority: Majority;
  readonly readings: Readings<MatterReading>;
}

export interface CommitteeResult extends Decided {
  readonly type: 'committee';
  readonly committee: Committee;
  /** Whether each candidate was voted on with 同意, 反对, 弃权. */
  readonly each: boolean;
  readonly readings: Readings<CommitteeReading>;
  /** The candidates struck off. */
  readonly struck: readonly Strike[];
}

export interface ChoiceResult extends Omit<MatterResult, 'type' | 'readings'> {
  readonly type: 'choice';
  readonly readings: Readings<ChoiceReading>;
}

export type ItemResult = MatterResult | CommitteeResult | ChoiceResult;

/** All totals of a poll. */
export interface Totals {
  /** The election's questions: those of the items one after another. */
  readonly questions: readonly Question[];
  readonly participation: Participation;
  /** Decrypted, by people and by area. */
  readonly people: Rows<bigint>;
  readonly area: Rows<bigint>;
  readonly paper: readonly Counted[];
}

/** Totals cannot be decided by. */
export class DecideFault extends Error {
  readonly said: Said;

  constructor(zh: string, en: string) {
    super(en);
    this.said = said(zh, en);
  }
}

const misshapen = (): OutcomeFault => new OutcomeFault('题目或合计不是这一项的', 'the questions or totals do not match the agenda item');

/** Decides all items, and says it in these words. */
export function decide(
  { items, extent, follows }: Package,
  totals: Totals,
  rules: Rules,
  strikes: readonly Strike[],
  words: Sentences = SENTENCES,
): ItemResult[] {
  let next = 0;
  const results = items.map((item, at) => {
    const count = item.type === 'committee' && item.vote === 'each' ? item.candidates.length : 1;
    const first = next;
    next += count;
    try {
      const answers = Array.from({ length: count }, (_, index) => answersOf(item, totals, first + index));
      if (item.type === 'matter') return matter(item, answers, rules.blank, words);
      if (item.type === 'choice') return choice(item, answers, rules.blank, follows === undefined ? rules.ranking : undefined);
      return committee(item, answers, rules, strikes.filter((own) => own.item === at), words);
    } catch (error) {
      if (!(error instanceof OutcomeFault)) throw error;
      throw new DecideFault(`第 ${nth(at)} 项：${error.said.zh}`, `items[${at}]: ${error.said.en}`);
    }
  });
  if ([totals.questions, totals.people, totals.area, totals.paper].some((all) => all.length !== next)) {
    throw new DecideFault('题目比事项多', 'there are more questions than the agenda items need');
  }
  const preface = extent.length > 0 ? [extentSentence(labelExtent(extent))] : [];
  return results.map((result) => ({ ...result, sentences: [...preface, ...result.sentences] }));
}

/** Electronic and paper totals of one question. */
interface Answers {
  readonly electronic: Turnout;
  readonly paper: Turnout;
  readonly options: readonly { readonly electronic: Weight; readonly paper: Weight }[];
}

/** Whether a question asks what the item is about: which number stands for whom depends on it (protocol.md Part I section 3). */
function isAsked(item: Item, { answers, min, max, ...question }: Question): boolean {
  if (item.type === 'committee' && item.vote === 'up_to_seats') {
    // Whoever may choose all there are may be told so either way.
    const all = max >= Math.min(item.seats, item.candidates.length) && max <= item.seats;
    return sameTexts(answers, labelsOf(item)) && question.blank === true && min === 1 && all;
  }
  return sameTexts(answers, listAnswers(item)) && question.blank !== true && min === 1 && max === 1;
}

const sameTexts = (a: readonly string[], b: readonly string[]): boolean =>
  a.length === b.length && a.every((text, index) => text === b[index]);

function answersOf(item: Item, totals: Totals, index: number): Answers {
  const question = totals.questions[index];
  const [people, area, paper] = [totals.people[index], totals.area[index], totals.paper[index]];
  if (!question || !isAsked(item, question) || !people || !area || !paper) throw misshapen();
  const count = ciphertextsOf(question);
  if (people.length !== count || area.length !== count || paper.options.length !== question.answers.length) throw misshapen();
  const all = people.map((own, at): Weight => ({ people: own, area: area[at] as bigint }));
  const ballots = plus(totals.participation.electronic, totals.participation.assisted);
  const blank = allowsBlank(question) ? (all.shift() as Weight) : ZERO;
  const valid = ballots && minus(ballots, blank);
  if (!valid) throw misshapen();
  const total = totals.participation.entitled;
  return {
    electronic: { total, valid, blank, invalid: ZERO },
    paper: { total, valid: paper.valid, blank: paper.blank, invalid: paper.invalid },
    options: all.map((electronic, at) => ({ electronic, paper: paper.options[at] as Weight })),
  };
}

const turnoutOf = ({ electronic, paper }: Answers): ByChannel<Turnout> => ({
  electronic,
  paper,
  both: withPaper(electronic, paper),
});

function optionOf(name: string, { electronic, paper }: Answers['options'][number]): OptionTotals {
  return { name, electronic, paper, both: addChecked(electronic, paper) };
}

/** The answers of a question that takes exactly one: each channel's valid ballots must add up to them. */
function addUp({ options, electronic, paper }: Answers): Answers['options'] {
  const sums = (channel: 'electronic' | 'paper'): Weight | undefined => sumOf(options.map((option) => option[channel]));
  if (!equals(sums('electronic'), electronic.valid) || !equals(sums('paper'), paper.valid)) throw optionsDiffer();
  return options;
}

function matter({ title, subject }: Item & { type: 'matter' }, [answers]: readonly Answers[], blank: BlankRule, words: Sentences): MatterResult {
  if (!answers) throw misshapen();
  const own = addUp(answers);
  const options = ['favour', 'against', 'abstain'].map((name, index) => optionOf(name, own[index] as (typeof own)[number]));
  const turnout = turnoutOf(answers);
  const [favour, against, abstain] = options.map(({ both }) => both) as [Weight, Weight, Weight];
  const majority = majorityOf(subject);
  const readings = decideMatter(majority, { turnout: turnout.both, favour, against, abstain }, blank);
  const sentences = sentencesOf(readings, blank, (reading) => [
    words.participation(reading.tookPart, turnout.both.total),
    words.matter(title, majority, favour, reading),
  ]);
  return { type: 'matter', title, subject, majority, turnout, options, readings, sentences };
}

function choice(item: ChoiceItem, [answers]: readonly Answers[], blank: BlankRule, ranking: Committee['ranking'] | undefined): ChoiceResult {
  if (!answers) throw misshapen();
  const { title, subject } = item;
  const names = listAnswers(item);
  const options = addUp(answers).map((own, index) => optionOf(names[index] as string, own));
  const [turnout, majority, votes] = [turnoutOf(answers), majorityOf(subject), options.map(({ both }) => both)];
  const readings = decideChoice(majority, { turnout: turnout.both, answers: votes }, blank, ranking);
  const sentences = sentencesOf(readings, blank, (reading) => [
    SENTENCES.participation(reading.tookPart, turnout.both.total),
    ...choiceSentences(title, majority, names, votes, reading),
  ]);
  return { type: 'choice', title, subject, majority, turnout, options, readings, sentences };
}

function committee(
  item: Item & { type: 'committee' },
  answers: readonly Answers[],
  rules: Rules,
  struck: readonly Strike[],
  words: Sentences,
): CommitteeResult {
  const [first] = answers;
  if (!first) throw misshapen();
  const turnout = turnoutOf(first);
  const each = item.vote === 'each';
  const same = (a: Turnout, b: Turnout): boolean =>
    (['total', 'valid', 'blank', 'invalid'] as const).every((field) => equals(a[field], b[field]));
  if (each && !answers.every((other) => same(other.paper, first.paper) && same(other.electronic, first.electronic))) {
    throw new OutcomeFault(
      '各候选人的有效、空白、无效纸质选票数目不一致',
      'the counts of valid, blank and invalid paper ballots differ between candidates',
    );
  }
  const votes = each ? answers.map((own) => addUp(own)[0] as Answers['options'][number]) : first.options;
  const names = labelsOf(item);
  if (votes.length !== names.length) throw misshapen();
  const options = votes.map((own, index) => optionOf(names[index] as string, own));
  const seats = committeeOf(item, rules);
  const positions = struck.map(({ candidate }) => candidate);
  const readings = decideCommittee(seats, turnout.both, options.map(({ both }) => both), positions);
  const sentences = sentencesOf(readings, rules.blank, (reading) => [
    words.participation(reading.tookPart, turnout.both.total),
    committeeSentence(seats.seats, reading),
    ...options.map((option, index) => sentenceOf(option.name, option.both, reading, index, struck, words)),
  ]);
  return { type: 'committee', title: item.title, committee: seats, each, turnout, options, readings, sentences, struck };
}

/** What became of a candidate, struck off or not. */
export function sentenceOf(
  name: string,
  favour: Weight,
  reading: CommitteeReading,
  candidate: number,
  struck: readonly Strike[],
  words: Sentences = SENTENCES,
): Said {
  const own = struck.find((one) => one.candidate === candidate);
  return own ? struckSentence(own, favour, reading) : words.candidate(name, favour, reading, candidate);
}

/**
 * The sentences by the frozen rule, and where blank and invalid ballots would change who took part, labelled, those of the other
 * reading as well.
 */
export function sentencesOf<T>({ byRule, otherwise }: Readings<T>, blank: BlankRule, say: (reading: T) => Said[]): Said[] {
  const text = (reading: T): string =>
    JSON.stringify(reading, (_, value: unknown) => (typeof value === 'bigint' ? value.toString() : value));
  if (text(byRule) === text(otherwise)) return say(byRule);
  const label = READING_LABELS[otherRule(blank)];
  return [...say(byRule), ...say(otherwise).map(({ zh, en }) => said(label.zh + zh, label.en + en))];
}
