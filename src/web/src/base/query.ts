/**
 * Loads data for a component. `useQuery` tracks a request's state, which `AskedPart.vue` displays. The implementations
 * keep the names that the files in eslint.older.txt import.
 */
export { ask as useQuery, asRefused, orNone, query as toQueryString } from './asked.ts';
export type { Answer, Asked as Query, Page, RowOf, Schema } from './asked.ts';
