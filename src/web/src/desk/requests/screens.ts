import { bilingual } from '../../i18n/text.ts';
import type { Screen } from '../screen.ts';

export const SCREENS: readonly Screen[] = [
  {
    path: 'requests',
    of: 'poll',
    name: bilingual('业主申请', 'Owners’ requests'),
    roles: ['chair', 'member', 'teller', 'canvasser'],
    load: () => import('./RequestsScreen.vue'),
  },
];
