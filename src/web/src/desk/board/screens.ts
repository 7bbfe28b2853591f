import { bilingual } from '../../i18n/text.ts';
import type { Screen } from '../screen.ts';

export const SCREENS: readonly Screen[] = [
  {
    path: 'board',
    of: 'community',
    name: bilingual('公告栏', 'Board'),
    roles: ['chair', 'member', 'supervisor'],
    load: () => import('./BoardScreen.vue'),
    more: () => import('./more.ts'),
  },
];
