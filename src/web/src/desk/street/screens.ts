import { bilingual } from '../../i18n/text.ts';
import type { Screen } from '../screen.ts';

export const SCREENS: readonly Screen[] = [
  {
    path: 'overview',
    of: 'service',
    name: bilingual('总览', 'Overview'),
    roles: ['office'],
    load: () => import('./OverviewScreen.vue'),
  },
  {
    path: 'overview/new',
    of: 'service',
    name: bilingual('新建小区', 'New community'),
    roles: ['office'],
    load: () => import('../office/NewCommunityScreen.vue'),
  },
  {
    path: 'estates',
    of: 'service',
    name: bilingual('找小区', 'Find a community'),
    roles: ['office', 'operator'],
    load: () => import('./CommunitiesScreen.vue'),
  },
  {
    path: 'offices',
    of: 'service',
    name: bilingual('街道和区', 'Subdistrict offices'),
    roles: ['operator'],
    load: () => import('./OfficesScreen.vue'),
  },
  {
    path: 'offices/:office',
    of: 'service',
    name: bilingual('街道和区', 'Subdistrict offices'),
    roles: ['operator'],
    load: () => import('./OfficeScreen.vue'),
  },
];
