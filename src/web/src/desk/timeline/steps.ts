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
  /** The poll, and the version of it that was on the screen. */
  readonly params: { path: { community: string; poll: string }; header: { 'If-Match': string } };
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

const POLL = '/api/v1/communities/{community}/polls/{poll}';

const toOverrides = (reasons: StepInput['reasons']): { override_reasons?: Readonly<Record<string, string>> } =>
  Object.keys(reasons).length > 0 ? { override_reasons: reasons } : {};

/** Takes the step. Candidates are published on their own screen, because their order is decided there. */
export function takeStep({ params, next, reasons, reason, opens, closes }: StepInput): Promise<unknown> {
  const overrides = toOverrides(reasons);

  switch (next.action) {
    case 'publish_roll':
      return api.POST(`${POLL}/publish-roll`, { params, body: { roll_version: next.roll_version ?? '' } });
    case 'open_nomination':
      return api.POST(`${POLL}/open-nomination`, { params, body: overrides });
    case 'announce':
      return api.POST(`${POLL}/announce`, { params, body: { opens, closes, ...overrides } });
    case 'open':
      return api.POST(`${POLL}/open`, { params, body: overrides });
    case 'publish_result':
      if (reason) return api.POST(`${POLL}/publish-result-before-answers`, { params, body: { reason } });
      return api.POST(`${POLL}/publish-result`, { params });
    case 'make_final':
      return api.POST(`${POLL}/make-final`, { params, body: overrides });
    case 'file':
      return api.POST(`${POLL}/file`, { params });
    default:
      throw new Error(`no such step: ${next.action}`);
  }
}

/**
 * Runs the step as a dry run to preview its notice, failing with the same errors as the real step. Returns
 * `undefined` for steps that have no notice.
 */
export async function previewStep(input: StepInput): Promise<Schema<'StepPreview'> | undefined> {
  const { params, next, reasons, reason, opens, closes, maker } = input;
  const overrides = toOverrides(reasons);
  const bodies: Readonly<Record<string, Schema<'StepToTry'>>> = {
    publish_roll: { step: 'publish_roll', roll_version: next.roll_version ?? '' },
    announce: { step: 'announce', opens, closes, made_by: maker, ...overrides },
    publish_result: { step: 'publish_result', ...(reason && { reason }) },
  };
  const body = bodies[next.action];
  return body && api.POST(`${POLL}/preview`, { params, body });
}

/** Returns the voting dates to propose if the meeting is announced today. */
export async function proposeVotingFromToday(
  community: string,
  poll: string,
): Promise<Schema<'ProposedVoting'> | undefined> {
  const params = { path: { community, poll }, query: { announce_today: true } };
  const timeline = await api.GET(`${POLL}/road`, { params });
  return timeline.proposed_voting;
}
