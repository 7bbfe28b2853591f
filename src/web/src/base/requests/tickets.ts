/**
 * The requests that this browser has made. A ticket only shows a state, and asking again for the same flat gives a new
 * one.
 */
import { fetchJson } from '../api.ts';
import { orNone } from '../asked.ts';
import type { OwnRequest, Way } from './request.ts';

interface Ticket {
  readonly ticket: string;
  readonly way: Way;
  /** As the screen names it. */
  readonly flat: string;
}

export interface KeptRequest {
  readonly flat: string;
  readonly request: OwnRequest;
}

const MAX_TICKETS = 4;
const toKey = (poll: string): string => `yepiao.requests.${poll}`;

/** Newest first. */
function listTickets(poll: string): Ticket[] {
  try {
    return [...(JSON.parse(localStorage.getItem(toKey(poll)) ?? '[]') as Ticket[])];
  } catch {
    return [];
  }
}

export function keepTicket(poll: string, ticket: Ticket): void {
  const others = listTickets(poll).filter(({ way, flat }) => way !== ticket.way || flat !== ticket.flat);
  try {
    localStorage.setItem(toKey(poll), JSON.stringify([ticket, ...others].slice(0, MAX_TICKETS)));
  } catch {
    // The browser blocks storage. 我家 still has the request.
  }
}

export async function loadKeptRequests(poll: string, ways?: readonly Way[]): Promise<KeptRequest[]> {
  const load = async ({ ticket, flat }: Ticket): Promise<KeptRequest[]> => {
    const request = await orNone(
      fetchJson(`polls/${encodeURIComponent(poll)}/voter-requests/own`, {
        headers: { 'Yepiao-Secret': ticket },
        fresh: true,
      }),
    );
    return request ? [{ flat, request }] : [];
  };
  const tickets = listTickets(poll).filter(({ way }) => ways?.includes(way) ?? true);
  return (await Promise.all(tickets.map(load))).flat();
}
