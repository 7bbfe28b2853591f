import { bilingual } from '../../i18n/text.ts';
import type { Screen } from '../screen.ts';

export const SCREENS: readonly Screen[] = [
  {
    path: 'claims',
    of: 'community',
    name: bilingual('核对登记', 'Registrations'),
    roles: ['chair', 'member', 'supervisor'],
    load: () => import('./QueueScreen.vue'),
  },
  {
    path: 'claims/all',
    of: 'community',
    name: bilingual('全部登记', 'All registrations'),
    roles: ['chair', 'member', 'supervisor'],
    load: () => import('./AllClaimsScreen.vue'),
  },
  {
    path: 'claims/live',
    of: 'community',
    name: bilingual('当面或视频核对', 'Check in person or by video'),
    roles: ['chair', 'member', 'supervisor'],
    load: () => import('./LiveScreen.vue'),
  },
  {
    path: 'heirs',
    of: 'poll',
    name: bilingual('业主变更', 'Changes of owner'),
    roles: ['chair', 'member', 'supervisor'],
    load: () => import('../owner-changes/OwnerChangesScreen.vue'),
  },
];
