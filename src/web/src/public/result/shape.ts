/** What the service says of a result (the certificate, read out), as far as it is shown. */
import type { Schema } from '../../base/asked.ts';

export type Result = Schema<'PollResult'>;
export type Ruling = Result['rulings'][number];
export type Decided = Result['certified']['items'][number];
export type Committee = Extract<Decided, { type: 'committee' }>;
export type Matter = Extract<Decided, { type: 'matter' }>;
export type Choice = Extract<Decided, { type: 'choice' }>;
/** What is shown beside the certificate: the candidates' photos, and who was struck off. */
export type ResultPoll = Pick<Schema<'PollSummary'>, 'id' | 'items' | 'struck' | 'paper_only'>;
