import { bilingual } from '../../i18n/text.ts';
import type { Screen } from '../screen.ts';

export const SCREENS: readonly Screen[] = [
  {
    path: 'new',
    of: 'service',
    name: bilingual('新建小区', 'New community'),
    roles: ['operator'],
    load: () => import('./NewCommunityScreen.vue'),
  },
  {
    path: 'messages',
    of: 'community',
    name: bilingual('短信', 'Messages'),
    roles: ['chair', 'member', 'supervisor', 'operator'],
    load: () => import('./MessagesScreen.vue'),
  },
  {
    path: 'log',
    of: 'community',
    name: bilingual('操作记录', 'Audit log'),
    roles: ['chair', 'supervisor', 'auditor'],
    load: () => import('./LogScreen.vue'),
  },
  {
    path: 'retention',
    of: 'community',
    name: bilingual('资料保存', 'Retention'),
    roles: ['chair', 'member', 'supervisor'],
    load: () => import('./RetentionScreen.vue'),
  },
  {
    path: 'rehearsal',
    of: 'community',
    name: bilingual('彩排', 'Rehearsal'),
    roles: ['chair'],
    load: () => import('./RehearsalScreen.vue'),
  },
  {
    path: 'settings',
    of: 'community',
    name: bilingual('小区资料', 'Community details'),
    roles: ['chair', 'operator', 'community_office'],
    load: () => import('./SettingsScreen.vue'),
  },
];
