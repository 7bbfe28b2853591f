import { watch } from 'vue';
import { useQuery, type Query, type Schema } from '../../base/query.ts';
import { api } from '../client.ts';
import { work } from '../work.ts';
import type { Question } from './confirmation-words.ts';

/** Whether the question offers to let the chair do something, as opposed to asking who is behind an account. */
export const isConsent = ({ kind }: Question): boolean => kind === 'allow_reset' || kind === 'allow_removal';

/** Loads a poll's questions, and reloads them together with the tasks. */
export function useQuestions(path: { community: string; poll: string }): Query<Schema<'StaffQuestions'>> {
  const query = useQuery(() =>
    api.GET('/api/v1/communities/{community}/polls/{poll}/staff-questions', { params: { path } }),
  );
  watch(work, () => query.again());
  return query;
}
