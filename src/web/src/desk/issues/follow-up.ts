/**
 * Passes an issue to the form that creates a meeting, a list or a poll from it. Also passes a petition to the form for
 * a new poll.
 */
import type { Petition } from '../../base/petition.ts';
import { api } from '../client.ts';

export type FollowUpKind = 'meeting' | 'list' | 'poll';

export interface FollowUp {
  /** The issue's public summary, or the title of the poll that answers a petition. */
  readonly title: string;
  /** The text of the poll, if a petition or a meeting leads to it. */
  readonly text?: string;
  /** The petition that the poll answers. Its text is empty if it was taken down. */
  readonly petition?: Pick<Petition, 'id' | 'text'> | undefined;
  /**
   * Links the issue to the new meeting, list or poll. It never throws, because the form would then offer to create a
   * duplicate.
   */
  readonly link: (id: string) => Promise<void>;
}

let pendingFollowUp: { readonly kind: FollowUpKind; readonly followUp: FollowUp } | undefined;

/** Call this just before opening the form. */
export function startIssueFollowUp(kind: FollowUpKind, community: string, issue: number, title: string): void {
  const params = { path: { community, issue } };
  const post = (id: string): Promise<unknown> =>
    api.POST('/api/v1/communities/{community}/issues/{issue}/links', { params, body: { kind, id } });
  async function link(id: string): Promise<void> {
    await post(id)
      .catch(() => post(id))
      .catch(console.error);
  }
  pendingFollowUp = { kind, followUp: { title, link } };
}

/** Call this just before opening the form. The service stores no link between a poll and the meeting that led to it. */
export function startPollWithText(title: string, text: string, petition?: FollowUp['petition']): void {
  pendingFollowUp = { kind: 'poll', followUp: { title, text, petition, link: () => Promise.resolve() } };
}

/**
 * Returns the issue or petition that opened this form, if any. It is returned only once, so that later forms are not
 * linked to it.
 */
export function takeFollowUp(kind: FollowUpKind): FollowUp | undefined {
  const taken = pendingFollowUp;
  pendingFollowUp = undefined;
  return taken?.kind === kind ? taken.followUp : undefined;
}
