/** The questions as the voter sees them: each question of the sealed ballot with its texts from the poll. */
import type { components } from '../api/types.ts';
import type { Selection } from '../crypto/ballot/seal.ts';
import type { Question } from '../crypto/election.ts';
import { said, type Said } from '../audit/said.ts';

type Item = components['schemas']['PollItem'];
type Struck = components['schemas']['RemovedCandidate'];
export type ChoiceItem = Extract<Item, { type: 'choice' }>;
export type Candidate = components['schemas']['Candidate'];

/** What a voter chose on one question. */
export type Choice = Selection;

/** A question as a screen of its own. */
export interface Ask {
  readonly kind: 'committee' | 'candidate' | 'matter' | 'choice';
  /** Of its item among the poll's, from 0. An election may take several questions. */
  readonly position: number;
  readonly question: Question;
  /** As the ballot prints it. */
  readonly title: string;
  /** The whole text; may be empty. */
  readonly text: string;
  /** The candidates in the order of the answers; of a question on one candidate, this one. */
  readonly candidates: readonly Candidate[];
  /** For each of them, whether and why they cannot be elected any more. */
  readonly struck?: readonly (Struck | undefined)[];
}

/** Names of candidates as the ballot has them: with the building where two have the same name. */
function labels(candidates: readonly Candidate[]): string[] {
  const shared = (name: string): boolean => candidates.filter((other) => other.name === name).length > 1;
  return candidates.map(({ name, building }) => (shared(name) ? `${name}（${building}）` : name));
}

const THREE = ['同意', '反对', '弃权'];
const BESIDE_OFFERS = ['都不同意', '弃权'];
const same = (a: readonly string[], b: readonly string[]): boolean => a.length === b.length && a.every((own, index) => own === b[index]);

/** Nothing where the poll's words are not those that would be sealed: then nobody may vote. */
export function asksOf(questions: readonly Question[], items: readonly Item[], struck: readonly Struck[] = []): Ask[] | undefined {
  const expected = items.flatMap((item, position): { ask: Omit<Ask, 'question'>; question: string; answers: readonly string[] }[] => {
    const { title, text } = item;
    if (item.type === 'matter') return [{ ask: { kind: 'matter', position, title, text, candidates: [] }, question: title, answers: THREE }];
    if (item.type === 'choice') {
      const answers = [...item.offers.map(({ name }) => name), ...BESIDE_OFFERS];
      return [{ ask: { kind: 'choice', position, title, text, candidates: [] }, question: title, answers }];
    }
    const { candidates } = item;
    // A poll has one election at most.
    const gone = candidates.map((_, index) => struck.find(({ candidate }) => candidate === index));
    if (item.vote === 'up_to_seats') return [{ ask: { kind: 'committee', position, title, text, candidates, struck: gone }, question: title, answers: labels(candidates) }];
    return labels(candidates).map((label, index) => {
      const candidate = candidates[index] as Candidate;
      return { ask: { kind: 'candidate', position, title, text, candidates: [candidate], struck: [gone[index]] }, question: `${title}：${label}`, answers: THREE };
    });
  });
  const fits =
    expected.length === questions.length &&
    expected.every(({ question, answers }, index) => question === questions[index]?.question && same(answers, questions[index]?.answers ?? []));
  return fits ? expected.map(({ ask }, index) => ({ ...ask, question: questions[index] as Question })) : undefined;
}

/** Whether a choice can be sealed. */
export function isComplete({ question: { min, max } }: Ask, choice: Choice | null): choice is Choice {
  if (choice === null) return false;
  return choice === 'blank' || (chosen(choice) >= min && chosen(choice) <= max);
}

/** How many answers are chosen. */
export const chosen = (choice: Choice | null): number => (choice === null || choice === 'blank' ? 0 : choice.filter(Boolean).length);

const ENGLISH: Readonly<Record<string, string>> = { 同意: 'For · 同意', 反对: 'Against · 反对', 都不同意: 'None of these · 都不同意', 弃权: 'Abstain · 弃权' };

/** An answer's words. The ballot has them in Chinese; those that recur are explained. */
export const answerSaid = (answer: string): Said => said(answer, ENGLISH[answer] ?? answer);

/** What was chosen, in the words of the ballot. */
export function choiceSaid({ question }: Ask, choice: Choice | null): Said[] {
  if (choice === null) return [];
  if (choice === 'blank') return [said('一个也不选（空白票）', 'Nobody (a blank vote)')];
  return question.answers.filter((_, index) => choice[index]).map(answerSaid);
}
