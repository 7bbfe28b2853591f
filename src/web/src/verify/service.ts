/** Requests of the page, only to the service that it came from: public documents. */
import type { Answer } from '../base/asked.ts';
import type { EvidenceAddress } from './address.ts';

const base = (poll: string): string => `/api/v1/public/polls/${poll}`;

export const toRecordPath = (poll: string): string => `${base(poll)}/record`;

export const toEstatePath = (estate: string): string => `/api/v1/public/communities/${encodeURIComponent(estate)}`;

export const toEvidencePath = (address: EvidenceAddress): string =>
  toEstatePath(address.estate) + ('list' in address ? `/lists/${encodeURIComponent(address.list)}/evidence.zip` : `/board/${encodeURIComponent(address.entry)}/evidence`);

/** A record or an evidence file, or nothing; `progress` is told which part of it came, where its length is known. */
export async function fetchFile(path: string, signal: AbortSignal, progress: (part: number) => void, headers: HeadersInit = {}): Promise<Blob | undefined> {
  const response = await get(path, signal, headers);
  if (!response?.body) return undefined;
  const total = Number(response.headers.get('content-length') ?? 0);
  let parts: BlobPart[] = [];
  const reader = response.body.getReader();
  try {
    for (let count = 0; ; ) {
      const { done, value } = await reader.read();
      if (done) return new Blob(parts);
      parts.push(value.slice().buffer);
      // A browser can keep a blob on the disk; the record of a large estate would fill the tab's memory.
      if (parts.length > 256) parts = [new Blob(parts)];
      count += value.length;
      progress(total > 0 ? Math.min(count / total, 1) : 0);
    }
  } catch {
    // The network went, or the user had enough.
    return undefined;
  }
}

/** Who can have a poll's record: `public`, `restricted` or `erased`. Nothing if the service does not say. */
export async function fetchRecordAccess(poll: string): Promise<unknown> {
  const response = await get(base(poll));
  return response?.json().then((told: { record_access?: unknown }) => told.record_access, () => undefined);
}

export type ListedPoll = Answer<'/api/v1/public/polls'>['items'][number];

/** The polls with a published result among the newest ones. */
export async function fetchPublishedPolls(): Promise<ListedPoll[]> {
  const response = await get('/api/v1/public/polls?limit=200');
  const polls = await response?.json().then((page: { items: ListedPoll[] }) => page.items, () => undefined);
  return (polls ?? []).filter(({ state }) => state === 'published' || state === 'final' || state === 'filed');
}

/** The exact bytes of a poll's `election.json`. */
export const fetchElection = (poll: string): Promise<Uint8Array | undefined> => fetchBytes(`${base(poll)}/opening/election.json`);

/** Fetches a small file or a page of a poll's log. */
export async function fetchBytes(path: string, signal?: AbortSignal): Promise<Uint8Array | undefined> {
  const response = await get(path, signal);
  return response?.arrayBuffer().then((bytes) => new Uint8Array(bytes), () => undefined);
}

async function get(path: string, signal: AbortSignal | null = null, headers: HeadersInit = {}): Promise<Response | undefined> {
  try {
    const response = await fetch(path, { credentials: 'omit', redirect: 'error', signal, headers });
    return response.ok ? response : undefined;
  } catch {
    // From the disk, or without a network, there is nothing to fetch.
    return undefined;
  }
}
