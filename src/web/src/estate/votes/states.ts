/** Labels for the states of a poll on the estate's page. */
import { said, type Said } from '../../audit/said.ts';
import type { Estate } from '../estate.ts';

export type EstatePoll = Estate['polls'][number];

/** The states in which owners can still act, or are waiting for the result. */
export const RUNNING_STATE_LABELS: Readonly<Partial<Record<EstatePoll['state'], Said>>> = {
  roll_published: said('名册公示', 'Roll published'),
  nominating: said('候选人报名', 'Nominations'),
  candidates_published: said('候选人公示', 'Candidates published'),
  announced: said('等待投票', 'Not open yet'),
  open: said('正在投票', 'Voting now'),
  closed: said('正在计票', 'Counting'),
  counted: said('计票完成', 'Counted'),
  published: said('结果公示', 'Result published'),
};
