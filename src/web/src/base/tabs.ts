/** The tabs of the owners' pages. Each is identified by the text after `#/` in the community page's URL. */
import { bilingual, type Bilingual } from '../i18n/text.ts';

export const TABS = ['', 'votes', 'board', 'issues', 'me'] as const;
export type Tab = (typeof TABS)[number];

export const TAB_NAMES: Readonly<Record<Tab, Bilingual>> = {
  '': bilingual('小区', 'Community'),
  votes: bilingual('表决', 'Polls'),
  board: bilingual('公告', 'Notices'),
  issues: bilingual('议事', 'Issues'),
  me: bilingual('我家', 'Home'),
};
