import { bilingual } from '../../i18n/text.ts';
import type { Screen } from '../screen.ts';

const loadForm = (): ReturnType<Screen['load']> => import('./WriteScreen.vue');

export const SCREENS: readonly Screen[] = [
  {
    path: 'board/new',
    of: 'community',
    name: bilingual('发公告', 'Post a notice'),
    roles: ['chair', 'member'],
    load: loadForm,
  },
  {
    path: 'board/:id',
    of: 'community',
    name: bilingual('公告', 'Notice'),
    roles: ['chair', 'member', 'supervisor'],
    load: () => import('./EntryScreen.vue'),
  },
  {
    path: 'board/:id/correct',
    of: 'community',
    name: bilingual('发更正', 'Post a correction'),
    roles: ['chair', 'member'],
    load: loadForm,
  },
];
