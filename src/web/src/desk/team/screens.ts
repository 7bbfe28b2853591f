import { bilingual } from '../../i18n/text.ts';
import type { Screen } from '../screen.ts';

export const SCREENS: readonly Screen[] = [
  {
    path: 'team',
    of: 'poll',
    name: bilingual('本次分工', 'Team'),
    roles: ['chair', 'member', 'supervisor'],
    load: () => import('./TeamScreen.vue'),
  },
  {
    path: 'team/key',
    of: 'poll',
    name: bilingual('我的钥匙', 'My key'),
    roles: ['chair', 'member'],
    load: () => import('./KeyScreen.vue'),
  },
];
