/** API requests that advance a poll to its next stage. */
import { Archive, BadgeCheck, Megaphone, UserRoundPlus, Users, Vote, type IconNode } from 'lucide';
import type { Schema } from '../../base/query.ts';
import { api } from '../client.ts';

export const STEP_ICONS: Readonly<Record<string, IconNode>> = {
  publish_roll: Users,
  open_nomination: UserRoundPlus,
  announce: Megaphone,
  open: Vote,
  publish_result: Megaphone,
  make_final: BadgeCheck,
  file: Archive,
};

/** The kind of notice that each step produces. */
export const STEP_NOTICES: Readonly<Record<string, string>> = {
  publish_roll: 'roll',
  announce: 'meeting',
  publish_result: 'result',
};

export const hasNotice = (action: string): boolean => action in STEP_NOTICES;

export interface StepInput {
  readonly community: string;
  readonly poll: string;
  /** The poll's version that was on the screen. */
  readonly version: string;
  readonly next: Schema<'NextStep'>;
  /** The reason for cutting each period short, keyed by period name. Empty if none is needed. */
  readonly reasons: Readonly<Record<string, string>>;
  /** The reason for publishing a result while objections are unanswered. Empty if none is needed. */
  readonly reason: string;
  readonly opens: string;
  readonly closes: string;
  /** Who generates the credentials, which the meeting notice states. */
  readonly maker: Schema<'CredentialMaker'>;
}

const toOverrides = (reasons: StepInput['reasons']): { override_reasons?: Readonly<Record<string, string>> } =>
  Object.keys(reasons).length > 0 ? { override_reasons: reasons } : {};

/** Takes the step. Candidates are published on their own screen, because their order is decided there. */
export function takeStep({
  community,
  poll,
  version,
  next,
  reasons,
  reason,
  opens,
  closes,
}: StepInput): Promise<unknown> {
  const params = { path: { community, poll }, header: { 'If-Match': version } };
  const overrides = toOverrides(reasons);

  switch (next.action) {
    case 'publish_roll':
      return api.POST('/api/v1/communities/{community}/polls/{poll}/publish-roll', {
        params,
        body: { roll_version: next.roll_version ?? '' },
      });
    case 'open_nomination':
      return api.POST('/api/v1/communities/{community}/polls/{poll}/open-nomination', { params, body: overrides });
    case 'announce':
      return api.POST('/api/v1/communities/{community}/polls/{poll}/announce', {
        params,
        body: { opens, closes, ...overrides },
      });
    case 'open':
      return api.POST('/api/v1/communities/{community}/polls/{poll}/open', { params, body: overrides });
    case 'publish_result':
      if (reason)
        return api.POST('/api/v1/communities/{community}/polls/{poll}/publish-result-before-answers', {
          params,
          body: { reason },
        });
      return api.POST('/api/v1/communities/{community}/polls/{poll}/publish-result', { params });
    case 'make_final':
      return api.POST('/api/v1/communities/{community}/polls/{poll}/make-final', { params, body: overrides });
    case 'file':
      return api.POST('/api/v1/communities/{community}/polls/{poll}/file', { params });
    default:
      throw new Error(`no such step: ${next.action}`);
  }
}

/**
 * Runs the step as a dry run to preview its notice, failing with the same errors as the real step. Returns
 * `undefined` for steps that have no notice.
 */
export async function previewStep({
  community,
  poll,
  version,
  next,
  reasons,
  reason,
  opens,
  closes,
  maker,
}: StepInput): Promise<Schema<'StepPreview'> | undefined> {
  const overrides = toOverrides(reasons);
  const bodies: Readonly<Record<string, Schema<'StepToTry'>>> = {
    publish_roll: { step: 'publish_roll', roll_version: next.roll_version ?? '' },
    announce: { step: 'announce', opens, closes, made_by: maker, ...overrides },
    publish_result: { step: 'publish_result', ...(reason && { reason }) },
  };
  const body = bodies[next.action];
  if (!body) return undefined;

  const params = { path: { community, poll }, header: { 'If-Match': version } };
  return api.POST('/api/v1/communities/{community}/polls/{poll}/preview', { params, body });
}

/** Returns the voting dates to propose if the meeting is announced today. */
export async function proposeVotingFromToday(
  community: string,
  poll: string,
): Promise<Schema<'ProposedVoting'> | undefined> {
  const params = { path: { community, poll }, query: { announce_today: true } };
  const timeline = await api.GET('/api/v1/communities/{community}/polls/{poll}/road', { params });
  return timeline.proposed_voting;
}
