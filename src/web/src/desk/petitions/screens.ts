import { bilingual } from '../../i18n/text.ts';
import type { Screen } from '../screen.ts';

export const SCREENS: readonly Screen[] = [
  {
    path: 'petitions',
    of: 'community',
    name: bilingual('联名', 'Petitions'),
    roles: ['chair', 'member', 'supervisor'],
    load: () => import('./PetitionsScreen.vue'),
  },
];
