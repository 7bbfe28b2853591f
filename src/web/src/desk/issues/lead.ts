/** Carries an issue to the screen that makes a meeting, a list or a poll of it, and a petition to that of a poll. */
import { api, read } from '../client.ts';

export type LeadKind = 'meeting' | 'list' | 'poll';

export interface Lead {
  /** The issue's public summary. */
  readonly title: string;
  /** What a poll that answers a petition says of it. Its questions are still to be written. */
  readonly text?: string;
  /** Links the issue to what was made. It does not fail: the caller would offer to make that thing a second time. */
  readonly link: (id: string) => Promise<void>;
}

let pending: { readonly kind: LeadKind; readonly lead: Lead } | undefined;

/** Call it just before opening the screen. */
export function offerLead(kind: LeadKind, community: string, issue: number, title: string): void {
  const params = { path: { community, issue } };
  const post = (id: string): Promise<unknown> => read(api.POST('/api/v1/communities/{community}/issues/{issue}/links', { params, body: { kind, id } }));
  async function link(id: string): Promise<void> {
    await post(id)
      .catch(() => post(id))
      .catch(console.error);
  }
  pending = { kind, lead: { title, link } };
}

/** Call it just before opening the screen. The service keeps no link from a petition. */
export function offerPetition(title: string, text: string): void {
  pending = { kind: 'poll', lead: { title, text, link: () => Promise.resolve() } };
}

/** The issue that led to this screen, if one did. It is given once, so that what somebody makes later is not linked to it. */
export function takeLead(kind: LeadKind): Lead | undefined {
  const taken = pending;
  pending = undefined;
  return taken?.kind === kind ? taken.lead : undefined;
}
