import { bilingual } from '../../i18n/text.ts';
import type { Screen } from '../screen.ts';

export const SCREENS: readonly Screen[] = [
  {
    path: 'roll',
    of: 'community',
    name: bilingual('名册', 'Owner roll'),
    roles: ['chair', 'member', 'supervisor', 'teller', 'canvasser'],
    load: () => import('./FlatsScreen.vue'),
  },
  {
    // Auditors cannot view flats, so their menu links to the voter list. Other roles reach it from the flat list.
    path: 'roll/voters',
    of: 'community',
    name: bilingual('名册：谁算一票', 'Roll: who has a vote'),
    roles: ['auditor'],
    load: () => import('./VotersScreen.vue'),
  },
  {
    path: 'roll/check-owner',
    of: 'community',
    name: bilingual('名册：核验业主', 'Roll: check an owner'),
    roles: ['teller', 'canvasser'],
    load: () => import('../checks/ScanScreen.vue'),
  },
  {
    path: 'roll/versions',
    of: 'community',
    name: bilingual('名册的版本', 'Roll versions'),
    roles: ['chair', 'member', 'supervisor', 'teller', 'auditor'],
    load: () => import('./VersionsScreen.vue'),
  },
  {
    path: 'roll/versions/:version',
    of: 'community',
    name: bilingual('名册改了什么', 'Roll changes'),
    roles: ['chair', 'member', 'supervisor', 'teller', 'auditor'],
    load: () => import('./ChangesScreen.vue'),
  },
  {
    path: 'roll/namesakes',
    of: 'community',
    name: bilingual('同名业主', 'Namesakes'),
    roles: ['chair', 'member', 'supervisor'],
    load: () => import('./namesakes/NamesakesScreen.vue'),
  },
  {
    path: 'roll/overlaps',
    of: 'community',
    name: bilingual('产权人部分相同', 'Overlapping ownership'),
    roles: ['chair', 'member', 'supervisor'],
    load: () => import('./OverlapsScreen.vue'),
  },
  {
    path: 'roll/totals',
    of: 'community',
    name: bilingual('总套数和总面积', 'Official totals'),
    roles: ['chair', 'member', 'supervisor'],
    load: () => import('./totals/TotalsScreen.vue'),
  },
  {
    path: 'roll/:unit',
    of: 'community',
    name: bilingual('一户', 'Flat details'),
    roles: ['chair', 'member', 'supervisor', 'teller', 'canvasser'],
    load: () => import('./FlatScreen.vue'),
  },
];
