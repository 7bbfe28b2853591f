import { bilingual } from '../../i18n/text.ts';
import type { Screen } from '../screen.ts';

export const SCREENS: readonly Screen[] = [
  {
    path: 'lists',
    of: 'community',
    name: bilingual('意见与签名', 'Asking owners'),
    roles: ['chair', 'member', 'supervisor'],
    load: () => import('./ListsScreen.vue'),
    more: () => import('./more.ts'),
  },
];
