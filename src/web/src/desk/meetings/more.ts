import type { Screen } from '../screen.ts';
import { TEXTS } from './words.ts';

const loadPlan = (): ReturnType<Screen['load']> => import('./PlanScreen.vue');

export const SCREENS: readonly Screen[] = [
  { path: 'meetings/new', of: 'community', name: TEXTS.planMeeting, roles: ['chair', 'member'], load: loadPlan },
  {
    path: 'meetings/:id',
    of: 'community',
    name: TEXTS.meeting,
    roles: ['chair', 'member', 'supervisor'],
    load: () => import('./MeetingScreen.vue'),
  },
  { path: 'meetings/:id/plan', of: 'community', name: TEXTS.changePlan, roles: ['chair', 'member'], load: loadPlan },
  {
    path: 'meetings/:id/minutes',
    of: 'community',
    name: TEXTS.recordMinutes,
    roles: ['chair', 'member'],
    load: () => import('./MinutesScreen.vue'),
  },
];
