/** The API's enums. A table of labels keyed by one of them fails the type check if a label is missing. */
import type { RowOf, Schema } from '../base/query.ts';

export type Phase = Schema<'PollRoad'>['state'];
export type StepAction = RowOf<'/api/v1/public/polls/{poll}/steps'>['action'];
export type LinkState = Schema<'LinkLookedAt'>['state'];

export type UnitUse = Schema<'UnitShown'>['use'];
export type Facet = RowOf<'/api/v1/communities/{community}/roll/versions/{version}/changes'>['facets'][number];
export type RollOrigin = Schema<'RollVersion'>['origin'];
export type ClaimState = Schema<'Claim'>['state'];

export type NominationOrigin = Schema<'Nomination'>['origin'];
export type ObjectionTopic = Schema<'ObjectionShown'>['about'];

export type SlipState = Schema<'SlipListed'>['state'];
export type PaperState = Schema<'PaperListed'>['state'];
export type MandateState = Schema<'MandateShown'>['state'];
export type MessageTopic = Schema<'Message'>['template'];
export type MessageState = Schema<'Message'>['state'];
export type MessageFailure = NonNullable<Schema<'Message'>['because']>;
export type DeliveryMethod = Schema<'HandedHow'>;
