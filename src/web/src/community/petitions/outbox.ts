/**
 * A queue of signatures that the initiator has collected but not yet sent. It is kept in `localStorage`, because nobody
 * would sign a second time.
 */
import { shallowRef } from 'vue';
import { fetchJson, Refused } from '../../base/api.ts';
import { readListFromDevice, saveOnDevice } from '../../base/device-memory.ts';
import { randomKey } from '../../base/form.ts';
import { asRefused, type Schema } from '../../base/query.ts';
import { communityId, path } from '../community.ts';
import { withPass, initiatorPass } from './passes.ts';

export interface CollectedSignature {
  readonly unit: { readonly building: string; readonly stair: string; readonly room: string };
  readonly name: string;
  readonly area: number | undefined;
  readonly signature: string | undefined;
}

export interface QueuedSignature {
  readonly key: string;
  readonly petition: string;
  readonly body: CollectedSignature;
  /** The service's reason for refusing the signature. Empty unless it was refused. */
  readonly refusal: string;
}

const STORAGE_KEY = `yepiao.signatures.${communityId}`;
/** The timeout is short, because a neighbour is waiting at the door. */
const FIRST_ATTEMPT_TIMEOUT_MS = 10_000;

const readQueue = (): readonly QueuedSignature[] => readListFromDevice(STORAGE_KEY);

const queue = shallowRef(readQueue());
addEventListener('storage', () => (queue.value = readQueue()));

/**
 * Reads the stored queue first, because another tab may have changed it. Returns false if the browser cannot store the
 * result.
 */
function updateQueue(change: (entries: readonly QueuedSignature[]) => readonly QueuedSignature[]): boolean {
  const entries = change(readQueue());
  if (!saveOnDevice(STORAGE_KEY, entries.length > 0 ? JSON.stringify(entries) : undefined)) return false;

  queue.value = entries;
  return true;
}

export const listQueued = (petition: string): QueuedSignature[] =>
  queue.value.filter((entry) => entry.petition === petition);
export const listPetitionsWithQueue = (): string[] => [...new Set(queue.value.map(({ petition }) => petition))];
export const removeFromQueue = ({ key }: QueuedSignature): boolean =>
  updateQueue((entries) => entries.filter((entry) => entry.key !== key));
const replaceInQueue = (changed: QueuedSignature): boolean =>
  updateQueue((entries) => entries.map((entry) => (entry.key === changed.key ? changed : entry)));
/** Corrects the flat and name of a refused signature and queues it again. The drawn signature is kept. */
export const correctAndRequeue = (entry: QueuedSignature, unit: CollectedSignature['unit'], name: string): boolean =>
  replaceInQueue({ ...entry, body: { ...entry.body, unit, name }, refusal: '' });

/** Whether the failure was caused by the network, the service or an expired token, rather than by the signature. */
export const isTemporary = ({ code, status }: Refused): boolean =>
  ['offline', 'busy'].includes(code) || [401, 408, 429].includes(status) || status >= 500;

const post = (petition: string, body: CollectedSignature, timeoutMs = 30_000): Promise<Schema<'EnteredSignature'>> =>
  withPass(initiatorPass, (options) =>
    fetchJson(path(`initiator/petitions/${petition}/signatures`), { ...options, body, patience: timeoutMs }),
  );

/**
 * Returns `undefined` if the signature was queued. Throws if the service refuses it, or if the phone cannot store it.
 */
export async function sendOrQueue(
  petition: string,
  body: CollectedSignature,
): Promise<Schema<'EnteredSignature'> | undefined> {
  try {
    return await post(petition, body, FIRST_ATTEMPT_TIMEOUT_MS);
  } catch (reason) {
    const entry = { key: randomKey(), petition, body, refusal: '' };
    if (reason instanceof Refused && isTemporary(reason) && updateQueue((entries) => [...entries, entry]))
      return undefined;
    throw reason;
  }
}

/** How many signatures `sendQueued` last delivered, and how many of those owners had already signed. */
export const lastDelivery = shallowRef({ sent: 0, repeated: 0 });
let isSending = false;

/**
 * Sends the queued signatures, and stops at the first temporary failure. Sending one twice is harmless, because each
 * owner counts once.
 */
export async function sendQueued(petition: string): Promise<void> {
  if (isSending || !initiatorPass.value) return;

  isSending = true;
  const counts = { sent: 0, repeated: 0 };
  for (const entry of listQueued(petition).filter(({ refusal }) => !refusal)) {
    try {
      const { is_new } = await post(petition, entry.body);
      removeFromQueue(entry);
      counts.sent += 1;
      if (!is_new) counts.repeated += 1;
    } catch (reason) {
      const refused = asRefused(reason);
      if (isTemporary(refused)) break;
      replaceInQueue({ ...entry, refusal: [refused.message, ...refused.fields.map(({ detail }) => detail)].join(' ') });
    }
  }

  isSending = false;
  if (counts.sent > 0) lastDelivery.value = counts;
}
