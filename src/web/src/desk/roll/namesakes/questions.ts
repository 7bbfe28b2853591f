/** Questions about owners with the same name, and the answers that have not been saved yet. */
import type { Schema } from '../../../base/query.ts';
import { api } from '../../client.ts';

export type Question = Schema<'NamesakeQuestion'>;
export type Answer = Schema<'NamesakeAnswer'>;

export interface Choice {
  readonly verdict: 'same' | 'different' | 'partly';
  /** For each owner, the number of their group, or 0 if they are in none. Only `partly` uses it. */
  readonly groupNumbers: readonly number[];
}

const ANSWERS_PER_REQUEST = 200;

export const loadQuestions = (community: string): Promise<Schema<'NamesakeQuestions'>> =>
  api.POST('/api/v1/communities/{community}/roll/namesakes/look', { params: { path: { community } } });

export const sharesPhone = ({ owners }: Question): boolean => owners.some((owner) => owner.phone_group !== undefined);

/** Creates an answer in which owners who share a phone number are already grouped together. */
export const createChoice = ({ owners }: Question, verdict: Choice['verdict']): Choice => ({
  verdict,
  groupNumbers: owners.map((owner) => owner.phone_group ?? 0),
});

function listGroups({ groupNumbers }: Choice): number[][] {
  const groups = new Map<number, number[]>();
  groupNumbers.forEach((number, position) => {
    if (number > 0) groups.set(number, [...(groups.get(number) ?? []), position]);
  });
  return [...groups.values()].filter((group) => group.length > 1);
}

export const isComplete = (choice: Choice): boolean => choice.verdict !== 'partly' || listGroups(choice).length > 0;

export const toAnswer = (question: string, choice: Choice): Answer => ({
  question,
  verdict: choice.verdict,
  groups: choice.verdict === 'partly' ? listGroups(choice) : [],
});

export async function saveAnswers(community: string, version: string, answers: readonly Answer[]): Promise<void> {
  let base = version;
  for (let start = 0; start < answers.length; start += ANSWERS_PER_REQUEST) {
    const saved: Schema<'SavedNamesakeAnswers'> = await api.POST(
      '/api/v1/communities/{community}/roll/namesakes/answers',
      { params: { path: { community } }, body: { base, answers: answers.slice(start, start + ANSWERS_PER_REQUEST) } },
    );
    base = saved.version;
  }
}
