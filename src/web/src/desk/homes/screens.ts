import { bilingual } from '../../i18n/text.ts';
import type { Screen } from '../screen.ts';

export const SCREENS: readonly Screen[] = [
  {
    path: 'homes',
    of: 'poll',
    name: bilingual('各户', 'Homes'),
    roles: ['chair', 'member', 'supervisor', 'teller', 'canvasser'],
    load: () => import('./HomesScreen.vue'),
  },
];
