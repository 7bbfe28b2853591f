/** The tabs of the owners' pages. Each is identified by the text after `#/` in the community page's URL. */
import { said, type Said } from '../audit/said.ts';

export const TABS = ['', 'votes', 'board', 'issues', 'me'] as const;
export type Tab = (typeof TABS)[number];

export const TAB_NAMES: Readonly<Record<Tab, Said>> = {
  '': said('小区', 'Community'),
  votes: said('表决', 'Polls'),
  board: said('公告', 'Notices'),
  issues: said('议事', 'Issues'),
  me: said('我家', 'Home'),
};
