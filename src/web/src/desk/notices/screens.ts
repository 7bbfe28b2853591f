import { bilingual } from '../../i18n/text.ts';
import type { Role, Screen } from '../screen.ts';

const ALL: readonly Role[] = ['chair', 'member', 'supervisor', 'teller', 'canvasser', 'auditor'];

export const SCREENS: readonly Screen[] = [
  {
    path: 'notices',
    of: 'poll',
    name: bilingual('公告与张贴', 'Notices'),
    roles: ALL,
    load: () => import('./NoticesScreen.vue'),
  },
  {
    path: 'notices/write/:kind',
    of: 'poll',
    name: bilingual('公告', 'Notice'),
    roles: ALL,
    load: () => import('./WriteScreen.vue'),
  },
  {
    path: 'notices/:notice',
    of: 'poll',
    name: bilingual('公告', 'Notice'),
    roles: ALL,
    load: () => import('./NoticeScreen.vue'),
  },
];
