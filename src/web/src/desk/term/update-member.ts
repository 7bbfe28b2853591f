import type { Schema } from '../../base/query.ts';
import { api } from '../client.ts';
import type { Term } from './term.ts';

export const updateMember = (community: string, term: Term, member: string, body: Schema<'TermMemberUpdate'>) =>
  api.PUT('/api/v1/communities/{community}/terms/{term}/members/{member}', {
    params: { path: { community, term: term.id, member }, header: { 'If-Match': `"${term.version}"` } },
    body,
  });
