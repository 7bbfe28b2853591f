import { said } from '../../audit/said.ts';
import type { Screen } from '../screen.ts';

export const SCREENS: readonly Screen[] = [
  {
    path: 'overview',
    of: 'service',
    name: said('总览', 'Overview'),
    roles: ['office'],
    load: () => import('./OverviewScreen.vue'),
  },
  {
    path: 'overview/new',
    of: 'service',
    name: said('新建小区', 'New community'),
    roles: ['office'],
    load: () => import('../office/NewEstateScreen.vue'),
  },
  {
    path: 'estates',
    of: 'service',
    name: said('找小区', 'Find a community'),
    roles: ['office', 'operator'],
    load: () => import('./EstatesScreen.vue'),
  },
  {
    path: 'offices',
    of: 'service',
    name: said('街道和区', 'Subdistrict offices'),
    roles: ['operator'],
    load: () => import('./OfficesScreen.vue'),
  },
  {
    path: 'offices/:office',
    of: 'service',
    name: said('街道和区', 'Subdistrict offices'),
    roles: ['operator'],
    load: () => import('./OfficeScreen.vue'),
  },
];
