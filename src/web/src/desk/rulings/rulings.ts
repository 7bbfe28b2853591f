/** Requests for a poll's rulings. The service decides who may propose or confirm which ruling. */
import type { Answer } from '../../base/query.ts';
import { api } from '../client.ts';

export type Rulings = Answer<'/api/v1/communities/{community}/polls/{poll}/rulings'>;
export type Proposal = Rulings['proposals'][number];
export type Agenda = readonly { readonly title: string }[];

export const readRulings = (community: string, poll: string): Promise<Rulings> =>
  api.GET('/api/v1/communities/{community}/polls/{poll}/rulings', { params: { path: { community, poll } } });
