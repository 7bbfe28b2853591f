/** The API's types for a consultation (签名册), in which owners respond under their own names. */
import type { Answer, Schema } from '../../base/query.ts';

type ListOrPetition = Answer<'/api/v1/public/communities/{community}/lists/{list}'>;
/** Excludes petitions, which have their own routes and screens. */
export type Purpose = Exclude<ListOrPetition['purpose'], 'petition'>;
export type NamedList = ListOrPetition & { purpose: Purpose };
export type Totals = NonNullable<NamedList['totals']>;
export type Shares = Schema<'PublicListShares'>;
export type MyResponse = Answer<'/api/v1/public/communities/{community}/lists/{list}/own'>;
export type RecordedResponse = NonNullable<MyResponse['line']>;
export type Comments = Answer<'/api/v1/public/communities/{community}/lists/{list}/comments'>;
export type Comment = Comments['items'][number];

/**
 * Narrows the type only. The schema allows the purpose `petition`, but the endpoints for lists never return a petition.
 */
export const toNamedList = (list: ListOrPetition): NamedList => list as NamedList;

/** Whether a response's time is meaningful. Paper responses have only a date, stored as the end of that day. */
export const hasTimeOfDay = (way: RecordedResponse['way']): boolean => way === 'phone' || way === 'door';

/** Whether an owner can respond on this page now. */
export const takesPhoneAnswers = ({ takes_lines, takes_phone }: NamedList): boolean => takes_lines && takes_phone;

/** Whether the consultation accepts responses now, or is announced and will open later. */
export const isRunning = ({ state, takes_lines }: NamedList): boolean => state === 'published' || takes_lines;
