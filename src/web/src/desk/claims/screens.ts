import { bilingual } from '../../i18n/text.ts';
import type { Screen } from '../screen.ts';

export const SCREENS: readonly Screen[] = [
  {
    path: 'claims',
    of: 'community',
    name: bilingual('登记与更正', 'Owner registrations'),
    roles: ['chair', 'member', 'supervisor'],
    load: () => import('./ClaimsScreen.vue'),
  },
  {
    path: 'heirs',
    of: 'poll',
    name: bilingual('业主变更', 'Changes of owner'),
    roles: ['chair', 'member', 'supervisor'],
    load: () => import('../owner-changes/OwnerChangesScreen.vue'),
  },
];
