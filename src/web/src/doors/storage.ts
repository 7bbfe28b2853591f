/**
 * What the phone keeps, also when it is switched off: the doors as the service last told them, and the taps that it has
 * not confirmed.
 */
import { openDB, type DBSchema, type IDBPDatabase } from 'idb';
import type { Schema } from '../base/asked.ts';
import type { NamedList } from '../estate/lists/list.ts';
import type { DoorLine, Household } from './households.ts';

/** The doors of one poll. */
export interface Round {
  readonly community: string;
  readonly poll: string;
  readonly title: string;
  /** The buildings and stairs that decide alone; missing for the whole estate. */
  readonly extent?: readonly Schema<'ExtentPart'>[] | undefined;
  /** Missing in what an older page stored. */
  readonly isPaperOnly?: boolean;
  /** Whether this user may have checked some of the owners in advance. */
  readonly mayBeWitness?: boolean;
  readonly photoRule: Schema<'PhotoRule'>;
  readonly doors: readonly Schema<'Door'>[];
}

/** The doors of one named list. */
export interface ListRound {
  readonly community: string;
  readonly list: NamedList;
  readonly households: readonly Household[];
}

export interface Snapshot {
  readonly account: string;
  readonly name: string;
  readonly login: string;
  /** Milliseconds by which the service's clock is ahead of the phone's. */
  readonly skew: number;
  readonly rounds: readonly Round[];
  /** Missing in what an older page stored. */
  readonly lists?: readonly ListRound[];
  /** Whether a committee runs each of the estates. */
  readonly hasCommittee?: boolean;
}

/** A visit, or the id of one that is taken back. */
export type Deed = { readonly visit: Schema<'NewVisit'> } | { readonly withdraws: string };

/** A deed for a poll, or a line for a named list. */
export type Report = (Deed & { readonly poll: string }) | { readonly list: string; readonly line: DoorLine };

export type Tap = Report & {
  /** Given by the database, in the order of the taps. */
  readonly key: number;
  /** Only this account sends it. */
  readonly account: string;
  readonly community: string;
  /** The flat in words, for when it is no longer among the doors. */
  readonly flat: string;
  /** Why the service did not take it. It stays until a person has read that. */
  readonly refusal?: string;
};

interface Stores extends DBSchema {
  snapshot: { key: 'own'; value: Snapshot };
  taps: { key: number; value: Tap };
  /** By the key of their tap: an old phone cannot hold an evening's photos in memory. */
  photos: { key: number; value: string };
}

type Database = IDBPDatabase<Stores>;

const requestDatabase = (): Promise<Database> =>
  openDB<Stores>('yepiao.doors', 1, {
    upgrade(fresh) {
      fresh.createObjectStore('snapshot');
      fresh.createObjectStore('taps', { keyPath: 'key', autoIncrement: true });
      fresh.createObjectStore('photos');
    },
  });

const RETRY_MS = 1000;
const MAX_ATTEMPTS = 10;

/**
 * Safari on iOS 14.6 can lose a request and never answer it (WebKit bug 226547). So it is repeated, and the first
 * answer is taken.
 */
async function connect(): Promise<Database> {
  const requests: Promise<Database>[] = [];
  let database: Database | undefined;
  while (!database && requests.length < MAX_ATTEMPTS) {
    requests.push(requestDatabase());
    database = await Promise.race([...requests, new Promise<undefined>((resolve) => setTimeout(resolve, RETRY_MS))]);
  }
  const closeSpare = (answer: Database): void => {
    if (answer !== database) answer.close();
  };
  void Promise.allSettled(requests.map((request) => request.then(closeSpare)));
  if (!database) throw new Error('the database does not answer');
  return database;
}

/** Opens the database for each use: phones cut the connections of a page in the background. */
async function use<T>(work: (database: Database) => Promise<T>): Promise<T> {
  const database = await connect();
  return work(database).finally(() => database.close());
}

export const readAll = (): Promise<[Snapshot | undefined, Tap[]]> =>
  use((database) => {
    const both = database.transaction(['snapshot', 'taps']);
    return Promise.all([both.objectStore('snapshot').get('own'), both.objectStore('taps').getAll()]);
  });

export const readPhoto = ({ key }: Tap): Promise<string | undefined> => use((database) => database.get('photos', key));
export const saveSnapshot = (snapshot: Snapshot): Promise<unknown> =>
  use((database) => database.put('snapshot', snapshot, 'own'));
export const forgetSnapshot = (): Promise<void> => use((database) => database.clear('snapshot'));
export const markTap = (tap: Tap, refusal: string): Promise<unknown> =>
  use((database) => database.put('taps', { ...tap, refusal }));

/** Resolves when the tap is on the disk. */
export const addTap = (tap: Report & Omit<Tap, 'key'>, photo?: string): Promise<unknown> =>
  use((database) => {
    const both = database.transaction(['taps', 'photos'], 'readwrite', { durability: 'strict' });
    const added = both.objectStore('taps').add(tap as Tap);
    return Promise.all([added.then((key) => (photo ? both.objectStore('photos').put(photo, key) : key)), both.done]);
  });

/**
 * Removes a tap. `update` puts what the service answered into the snapshot in the same step, so that the phone never
 * shows neither.
 */
export const removeTap = ({ key }: Tap, update = (old: Snapshot): Snapshot => old): Promise<unknown> =>
  use((database) => {
    const all = database.transaction(['snapshot', 'taps', 'photos'], 'readwrite');
    const store = all.objectStore('snapshot');
    const updated = store.get('own').then((old) => old && store.put(update(old), 'own'));
    return Promise.all([updated, all.objectStore('taps').delete(key), all.objectStore('photos').delete(key), all.done]);
  });
