import { bilingual } from '../../i18n/text.ts';
import type { Screen } from '../screen.ts';

export const SCREENS: readonly Screen[] = [
  {
    path: 'objections',
    of: 'poll',
    name: bilingual('异议', 'Objections'),
    roles: ['chair', 'member', 'supervisor'],
    load: () => import('./ObjectionsScreen.vue'),
  },
];
