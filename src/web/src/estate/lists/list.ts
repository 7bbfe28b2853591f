/** A named list as the service tells it. */
import type { Answer } from '../../base/asked.ts';

type AnyList = Answer<'/api/v1/public/communities/{community}/lists/{list}'>;
/** Petitions have routes and screens of their own. */
export type Purpose = Exclude<AnyList['purpose'], 'petition'>;
export type NamedList = AnyList & { purpose: Purpose };
export type Totals = NonNullable<NamedList['totals']>;
export type OwnLines = Answer<'/api/v1/public/communities/{community}/lists/{list}/own'>;
export type Line = NonNullable<OwnLines['line']>;
export type Comments = Answer<'/api/v1/public/communities/{community}/lists/{list}/comments'>;
export type Comment = Comments['items'][number];

/** Narrows the type only. The schema allows the purpose `petition`, but the endpoints for lists never return a petition. */
export const toNamedList = (list: AnyList): NamedList => list as NamedList;

/** Whether owners can answer now, or soon will. */
export const isRunning = ({ state, takes_lines }: NamedList): boolean => state === 'published' || takes_lines;
