import type { Screen } from '../screen.ts';
import { T } from './words.ts';

const loadPlan = (): ReturnType<Screen['load']> => import('./PlanScreen.vue');

export const SCREENS: readonly Screen[] = [
  { path: 'meetings/new', of: 'community', name: T.planMeeting, roles: ['chair', 'member'], load: loadPlan },
  {
    path: 'meetings/:id',
    of: 'community',
    name: T.meeting,
    roles: ['chair', 'member', 'supervisor'],
    load: () => import('./MeetingScreen.vue'),
  },
  { path: 'meetings/:id/plan', of: 'community', name: T.changePlan, roles: ['chair', 'member'], load: loadPlan },
  {
    path: 'meetings/:id/minutes',
    of: 'community',
    name: T.recordMinutes,
    roles: ['chair', 'member'],
    load: () => import('./MinutesScreen.vue'),
  },
];
