import { bilingual } from '../../i18n/text.ts';
import type { Screen } from '../screen.ts';

export const SCREENS: readonly Screen[] = [
  {
    path: 'polls/new',
    of: 'community',
    name: bilingual('新建表决', 'New poll'),
    roles: ['chair', 'member'],
    load: () => import('./NewPollScreen.vue'),
  },
  {
    path: 'items',
    of: 'poll',
    name: bilingual('表决事项与规则', 'Questions and rules'),
    roles: ['chair', 'member', 'supervisor', 'auditor'],
    load: () => import('./ItemsScreen.vue'),
  },
  {
    path: 'items/edit',
    of: 'poll',
    name: bilingual('修改表决事项', 'Change the questions'),
    roles: ['chair', 'member'],
    load: () => import('./EditScreen.vue'),
  },
  {
    path: 'items/ballot',
    of: 'poll',
    name: bilingual('业主看到的选票', 'Ballot contents'),
    roles: ['chair', 'member', 'supervisor', 'auditor'],
    load: () => import('./BallotScreen.vue'),
  },
  {
    path: 'rules',
    of: 'poll',
    name: bilingual('全部规则', 'All rules'),
    roles: ['chair', 'member', 'supervisor', 'auditor'],
    below: 'items',
    load: () => import('./RulesScreen.vue'),
  },
];
