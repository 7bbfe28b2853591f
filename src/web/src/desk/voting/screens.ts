import { bilingual } from '../../i18n/text.ts';
import type { Screen } from '../screen.ts';

export const SCREENS: readonly Screen[] = [
  {
    path: 'turnout',
    of: 'poll',
    name: bilingual('投票情况', 'Turnout'),
    roles: ['chair', 'member', 'supervisor', 'canvasser'],
    load: () => import('./TurnoutScreen.vue'),
  },
  {
    path: 'witness',
    of: 'poll',
    name: bilingual('当面核验', 'Confirm a voter'),
    roles: ['teller', 'canvasser'],
    load: () => import('./WitnessScreen.vue'),
  },
];
