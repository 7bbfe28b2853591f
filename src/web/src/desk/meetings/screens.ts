import { bilingual } from '../../i18n/text.ts';
import type { Screen } from '../screen.ts';

export const SCREENS: readonly Screen[] = [
  {
    path: 'meetings',
    of: 'community',
    name: bilingual('会议', 'Meetings'),
    roles: ['chair', 'member', 'supervisor'],
    load: () => import('./MeetingsScreen.vue'),
    more: () => import('./more.ts'),
  },
];
