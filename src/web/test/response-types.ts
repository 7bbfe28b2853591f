/**
 * Checks that the path and the method decide the type of a response. `npm run check` compiles this file; it is never
 * run.
 */
import { expectTypeOf } from 'vitest';
import { fetchJson } from '../src/base/api.ts';
import { toQueryString, type Schema } from '../src/base/query.ts';

declare const id: string;

expectTypeOf(await fetchJson(`polls/${id}`)).toEqualTypeOf<Schema<'PublicPoll'>>();
expectTypeOf(await fetchJson(`polls/${id}/result`)).toEqualTypeOf<Schema<'PollResult'>>();
expectTypeOf(await fetchJson(`communities/${id}/issues${toQueryString({ limit: 2 })}`)).toEqualTypeOf<
  Schema<'PublicIssues'>
>();
expectTypeOf(await fetchJson(`communities/${id}/issues`, { body: {} })).toEqualTypeOf<Schema<'RaisedIssue'>>();
expectTypeOf(await fetchJson(`claims/${id}`, { method: 'DELETE' })).toBeUndefined();

// A path or a method that the API does not have.
expectTypeOf(await fetchJson(`polls/${id}/results`)).toBeUnknown();
expectTypeOf(await fetchJson(`polls/${id}/result`, { body: {} })).toBeUnknown();
expectTypeOf(await fetchJson(id)).toBeUnknown();
