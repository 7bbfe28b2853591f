/** The API's types and requests for a consultation (签名册). */
import type { Answer, RowOf } from '../../base/query.ts';
import { api } from '../client.ts';

export type NamedList = Answer<'/api/v1/communities/{community}/lists/{list}'>;
export type Totals = Answer<'/api/v1/communities/{community}/lists/{list}/progress'>;
export type Household = RowOf<'/api/v1/communities/{community}/lists/{list}/households'>;
export type RecordedResponse = RowOf<'/api/v1/communities/{community}/lists/{list}/lines'>;

/** The parameters of a list's routes. */
export interface ListPath {
  readonly community: string;
  readonly list: string;
}

export const readList = (path: ListPath): Promise<NamedList> =>
  api.GET('/api/v1/communities/{community}/lists/{list}', { params: { path } });

/** Builds the URL of a file of the list. The typed client does not download files. */
export const listFileUrl = ({ community, list }: ListPath, rest: string): string =>
  `/api/v1/communities/${community}/lists/${list}/${rest}`;

export const toSheetPath = (path: ListPath, sheet: 'notice' | 'form' | 'table'): string =>
  listFileUrl(path, `sheets/${sheet}`);
