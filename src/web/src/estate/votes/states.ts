/** How the estate's page names the state of a poll. */
import { said, type Said } from '../../audit/said.ts';
import type { Estate } from '../estate.ts';

export type EstatePoll = Estate['polls'][number];

/** The states in which owners can still do something, or wait for the result. */
export const RUNNING: Readonly<Partial<Record<EstatePoll['state'], Said>>> = {
  roll_published: said('名册公示', 'Roll published'),
  nominating: said('候选人报名', 'Nominations'),
  candidates_published: said('候选人公示', 'Candidates published'),
  announced: said('即将投票', 'Voting soon'),
  open: said('正在投票', 'Voting now'),
  closed: said('正在计票', 'Counting'),
  counted: said('计票完成', 'Counted'),
  published: said('结果公示', 'Result published'),
};
