/**
 * What the address asks for: `/verify?poll=<uuid>` a record of this service, `/verify#c1.…` a checked ballot,
 * `/verify?estate=<id>&list=<id>` or `&entry=<id>` an evidence file, `#note=…` a receipt or a checkpoint.
 *
 * A checked ballot's fragment holds seed and choices. It is taken out of the address bar and the history at once. A note stays, because
 * WeChat cannot print, and hands only the address to a browser that can.
 */
import { findLinkedNote, toLinkParameter } from '../audit/evidence/notes.ts';
import { trimLink } from '../base/link.ts';

/** An evidence file of this service. */
export type EvidenceAddress = { readonly estate: string } & ({ readonly list: string } | { readonly entry: string });

export interface Asked {
  /** The poll whose record is to be fetched. */
  readonly poll: string | undefined;
  /** The text of a checked ballot. */
  readonly reveal: string | undefined;
  readonly evidence: EvidenceAddress | undefined;
  /** The note in the fragment; empty if it is damaged. */
  readonly note: string | undefined;
}

export function takeAddress(): Asked {
  const { hash, pathname, search } = location;
  const reveal = hash.startsWith('#c1.') ? trimLink(hash.slice(1)) : undefined;
  const note = hash.includes('note=') ? (findLinkedNote(hash) ?? '') : undefined;
  if (hash !== '' && note === undefined) history.replaceState(null, '', pathname + search);
  const query = new URLSearchParams(search);
  const [poll = '', estate, list, entry] = ['poll', 'estate', 'list', 'entry'].map((name) => /^[\w-]+$/.exec(trimLink(query.get(name) ?? ''))?.[0]);
  const evidence = estate === undefined ? undefined : list ? { estate, list } : entry ? { estate, entry } : undefined;
  return { poll: isPoll(poll) ? poll : undefined, reveal, evidence, note };
}

/** So that another browser shows the same, also if the note came from a picture. */
export function putNoteInAddress(note: string, query: string): void {
  history.replaceState(null, '', `${location.pathname}${query}#${toLinkParameter(note)}`);
}

/** Base58, as a poll's uuid. */
export const isPoll = (text: string): boolean => /^[1-9A-HJ-NP-Za-km-z]{14,64}$/.test(text);

/** The poll that a pasted URL points to. The fragment, which holds the secret of a slip, is ignored. */
export function readPollLink(text: string): { readonly host: string; readonly poll: string } | undefined {
  const [, host = '', poll = ''] = /https?:\/\/([^/\s]+)\/(?:[pv]\/|verify\?poll=|api\/v1\/public\/polls\/)(\w+)/.exec(text) ?? [];
  return isPoll(poll) ? { host, poll } : undefined;
}

/** The poll that the text of a checked ballot names. */
export const pollOf = (reveal: string): string | undefined => {
  const uuid = reveal.split('.')[1] ?? '';
  return isPoll(uuid) ? uuid : undefined;
};
