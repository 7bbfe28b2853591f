/** Builds task fixtures in the API's format. */
import type { Schema } from '../src/base/query.ts';

export const createTask = (kind: string, changes: Partial<Schema<'EstateTask'>> = {}): Schema<'EstateTask'> => ({
  key: kind,
  kind,
  area: 'poll',
  title: { zh: `办${kind}`, en: kind },
  hint: { zh: '提示', en: 'hint' },
  button: { zh: '去办理', en: 'Resolve' },
  urgency: 'normal',
  count: 1,
  roles: ['chair'],
  mine: true,
  screen: '',
  of_poll: false,
  only_tick: false,
  ...changes,
});
