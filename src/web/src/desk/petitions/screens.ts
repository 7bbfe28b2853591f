import { said } from '../../audit/said.ts';
import type { Screen } from '../screen.ts';

export const SCREENS: readonly Screen[] = [
  {
    path: 'petitions',
    of: 'community',
    name: said('联名', 'Petitions'),
    roles: ['chair', 'member', 'supervisor'],
    load: () => import('./PetitionsScreen.vue'),
  },
];
