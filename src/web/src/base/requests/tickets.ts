/**
 * Stores tickets for the requests made in this browser. A ticket only gives access to a request's status. Repeating the
 * request for the same flat issues a new ticket.
 */
import { fetchJson } from '../api.ts';
import { readListFromDevice, saveOnDevice } from '../device-memory.ts';
import { orNone } from '../query.ts';
import type { OwnRequest, Way } from './request.ts';

interface Ticket {
  readonly ticket: string;
  readonly way: Way;
  /** The flat's display name. */
  readonly flat: string;
}

export interface SavedRequest {
  readonly flat: string;
  readonly request: OwnRequest;
}

const MAX_TICKETS = 4;
const toKey = (poll: string): string => `yepiao.requests.${poll}`;

/** Newest first. */
const listTickets = (poll: string): Ticket[] => readListFromDevice(toKey(poll));

export function saveTicket(poll: string, ticket: Ticket): void {
  const others = listTickets(poll).filter(({ way, flat }) => way !== ticket.way || flat !== ticket.flat);
  // If storage is blocked, the owner can still find the request in My Home.
  saveOnDevice(toKey(poll), JSON.stringify([ticket, ...others].slice(0, MAX_TICKETS)));
}

export async function loadSavedRequests(poll: string, ways?: readonly Way[]): Promise<SavedRequest[]> {
  const load = async ({ ticket, flat }: Ticket): Promise<SavedRequest[]> => {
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
