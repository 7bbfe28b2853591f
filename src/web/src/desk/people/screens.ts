import { bilingual } from '../../i18n/text.ts';
import type { Screen } from '../screen.ts';

export const SCREENS: readonly Screen[] = [
  {
    path: 'people',
    of: 'community',
    name: bilingual('人员与分工', 'People'),
    roles: ['chair', 'member', 'supervisor', 'teller', 'auditor', 'operator'],
    load: () => import('./PeopleScreen.vue'),
  },
  {
    path: 'staff',
    of: 'poll',
    name: bilingual('计票和上门人员', 'Tellers and canvassers'),
    roles: ['chair', 'member', 'supervisor', 'teller', 'auditor'],
    load: () => import('./ServingScreen.vue'),
  },
  {
    path: 'confirmations',
    of: 'poll',
    name: bilingual('同事确认', 'Confirmations'),
    roles: ['chair', 'member', 'supervisor', 'teller'],
    load: () => import('./ConfirmationsScreen.vue'),
  },
];
