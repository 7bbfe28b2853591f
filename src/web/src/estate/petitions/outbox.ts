/** Signatures that the initiator collected and the service does not have yet. They outlast the tab, because nobody signs twice. */
import { shallowRef } from 'vue';
import { fetchJson, Refused } from '../../base/api.ts';
import { asRefused, type Schema } from '../../base/asked.ts';
import { randomKey } from '../../base/form.ts';
import { estateId, path } from '../estate.ts';
import { withPass, initiatorPass } from './passes.ts';

export interface Collected {
  readonly unit: { readonly building: string; readonly stair: string; readonly room: string };
  readonly name: string;
  readonly area: number | undefined;
  readonly signature: string | undefined;
}

export interface Unsent {
  readonly key: string;
  readonly petition: string;
  readonly body: Collected;
  /** Why the service refused it. Empty while it waits. */
  readonly refusal: string;
}

const KEY = `yepiao.signatures.${estateId}`;
/** Short, because a neighbour stands in the door meanwhile. */
const PATIENCE_MS = 10_000;

function read(): readonly Unsent[] {
  try {
    return JSON.parse(localStorage.getItem(KEY) ?? '[]') as Unsent[];
  } catch {
    return [];
  }
}

const unsent = shallowRef(read());
addEventListener('storage', () => (unsent.value = read()));

/** Starts from what is stored, which another tab may have changed. Returns false if the browser does not store the result. */
function update(change: (entries: readonly Unsent[]) => readonly Unsent[]): boolean {
  const entries = change(read());
  try {
    if (entries.length > 0) localStorage.setItem(KEY, JSON.stringify(entries));
    else localStorage.removeItem(KEY);
  } catch {
    return false;
  }
  unsent.value = entries;
  return true;
}

export const listUnsent = (petition: string): Unsent[] => unsent.value.filter((entry) => entry.petition === petition);
export const listPetitionsWithUnsent = (): string[] => [...new Set(unsent.value.map(({ petition }) => petition))];
export const removeEntry = ({ key }: Unsent): boolean => update((entries) => entries.filter((entry) => entry.key !== key));
const replaceEntry = (changed: Unsent): boolean => update((entries) => entries.map((entry) => (entry.key === changed.key ? changed : entry)));
/** Lets a refused entry wait again, with the signature that it has. */
export const correctEntry = (entry: Unsent, unit: Collected['unit'], name: string): boolean =>
  replaceEntry({ ...entry, body: { ...entry.body, unit, name }, refusal: '' });

/** Whether the failure says nothing about the signature itself. */
export const isTemporary = ({ code, status }: Refused): boolean => ['offline', 'busy'].includes(code) || [401, 408, 429].includes(status) || status >= 500;

const post = (petition: string, body: Collected, patience = 30_000): Promise<Schema<'EnteredSignature'>> =>
  withPass(initiatorPass, (options) => fetchJson(path(`initiator/petitions/${petition}/signatures`), { ...options, body, patience }));

/** Returns nothing if the signature waits in the phone. Throws if the service refuses it, or the phone cannot keep it. */
export async function sendOrKeep(petition: string, body: Collected): Promise<Schema<'EnteredSignature'> | undefined> {
  try {
    return await post(petition, body, PATIENCE_MS);
  } catch (reason) {
    const entry = { key: randomKey(), petition, body, refusal: '' };
    if (reason instanceof Refused && isTemporary(reason) && update((entries) => [...entries, entry])) return undefined;
    throw reason;
  }
}

/** What the last round delivered, and how many of those owners had signed already. */
export const delivery = shallowRef({ sent: 0, repeated: 0 });
let isSending = false;

/** Sends what waits, until the first temporary failure. A repeat is harmless: an owner counts once. */
export async function sendWaiting(petition: string): Promise<void> {
  if (isSending || !initiatorPass.value) return;
  isSending = true;
  const round = { sent: 0, repeated: 0 };
  for (const entry of listUnsent(petition).filter(({ refusal }) => !refusal)) {
    try {
      const { is_new } = await post(petition, entry.body);
      removeEntry(entry);
      round.sent += 1;
      if (!is_new) round.repeated += 1;
    } catch (reason) {
      const refused = asRefused(reason);
      if (isTemporary(refused)) break;
      replaceEntry({ ...entry, refusal: [refused.message, ...refused.fields.map(({ detail }) => detail)].join(' ') });
    }
  }
  isSending = false;
  if (round.sent > 0) delivery.value = round;
}
