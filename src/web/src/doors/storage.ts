/**
 * Persistent storage for the flats last loaded from the server, and for entries that the server has not yet confirmed.
 */
import { openDB, type DBSchema, type IDBPDatabase } from 'idb';
import type { Schema } from '../base/query.ts';
import type { NamedList } from '../community/lists/list.ts';
import { upgradeDoor, type Home, type OldDoor } from './homes.ts';
import type { DoorResponse, Household } from './households.ts';

/** The flats to visit for one poll. */
export interface Round {
  readonly community: string;
  readonly poll: string;
  readonly title: string;
  /** The buildings and stairwells that vote. Unset if the whole community votes. */
  readonly extent?: readonly Schema<'ExtentPart'>[] | undefined;
  /** Missing from data stored by older versions. */
  readonly isPaperOnly?: boolean;
  /** Whether owners can register and be approved. Missing from data stored by older versions. */
  readonly takesChecks?: boolean;
  /** Whether voting had begun when the list was loaded. */
  readonly isOpen?: boolean;
  /** The end of voting, at which the phone erases this round even if it is offline. */
  readonly closesAt?: string | undefined;
  readonly photoRule: Schema<'PhotoRule'>;
  readonly doors: readonly Home[];
  /** The flats of owners who have several. */
  readonly sharedFlats?: readonly Schema<'VoterFlat'>[] | undefined;
}

/** The households to visit for one consultation. */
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
  /** The service's time when the flats were loaded. Missing from data stored by older versions. */
  readonly loadedAt?: number;
  readonly rounds: readonly Round[];
  /** Missing from data stored by older versions. */
  readonly lists?: readonly ListRound[];
  /** Whether a committee runs each of the communities. */
  readonly hasCommittee?: boolean;
}

/** A new visit, or the ID of a visit to undo. */
export type VisitChange = { readonly visit: Schema<'NewVisit'> } | { readonly withdraws: string };

/** A change to a poll's visits, or a response to a consultation. */
export type Report = (VisitChange & { readonly poll: string }) | { readonly list: string; readonly line: DoorResponse };

export type Tap = Report & {
  /** An auto-incremented key that preserves the order of entries. */
  readonly key: number;
  /** The account that recorded the entry. No other account may upload it. */
  readonly account: string;
  readonly community: string;
  /** The flat's display name, in case the flat is no longer in the snapshot. */
  readonly flat: string;
  /** The server's reason for rejecting the entry, which stays until the user retries or discards it. */
  readonly refusal?: string;
};

interface Stores extends DBSchema {
  snapshot: { key: 'own'; value: Snapshot };
  taps: { key: number; value: Tap };
  /** Photos are stored separately under their entry's key, because an old phone cannot hold them all in memory. */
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

/** Safari on iOS 14.6 may never complete an open request (WebKit bug 226547), so retry and use the first connection. */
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
async function withDatabase<T>(work: (database: Database) => Promise<T>): Promise<T> {
  const database = await connect();
  return work(database).finally(() => database.close());
}

/** An older page can store the new server's answers among its own rows, so each row is upgraded separately. */
function upgradeSnapshot(stored: Snapshot): Snapshot {
  const upgrade = (doors: readonly (Home | OldDoor)[]): Home[] => doors.map(upgradeDoor);
  return { ...stored, rounds: stored.rounds.map((round) => ({ ...round, doors: upgrade(round.doors) })) };
}

export const readAll = (): Promise<[Snapshot | undefined, Tap[]]> =>
  withDatabase((database) => {
    const transaction = database.transaction(['snapshot', 'taps']);
    const snapshot = transaction.objectStore('snapshot').get('own');
    return Promise.all([
      snapshot.then((stored) => stored && upgradeSnapshot(stored)),
      transaction.objectStore('taps').getAll(),
    ]);
  });

export const readPhoto = ({ key }: Tap): Promise<string | undefined> =>
  withDatabase((database) => database.get('photos', key));
export const saveSnapshot = (snapshot: Snapshot): Promise<unknown> =>
  withDatabase((database) => database.put('snapshot', snapshot, 'own'));
export const updateSnapshot = (update: (old: Snapshot) => Snapshot): Promise<unknown> =>
  withDatabase((database) => {
    const { store, done } = database.transaction('snapshot', 'readwrite');
    return Promise.all([store.get('own').then((old) => old && store.put(update(old), 'own')), done]);
  });
/** Erases the flats. Entries that have not been uploaded stay. */
export const forgetSnapshot = (): Promise<void> => withDatabase((database) => database.clear('snapshot'));
export const setEntryError = (tap: Tap, refusal: string): Promise<unknown> =>
  withDatabase((database) => database.put('taps', { ...tap, refusal }));

/** Resolves once the entry has been written to disk. */
export const addEntry = (tap: Report & Omit<Tap, 'key'>, photo?: string): Promise<unknown> =>
  withDatabase((database) => {
    const transaction = database.transaction(['taps', 'photos'], 'readwrite', { durability: 'strict' });
    const added = transaction.objectStore('taps').add(tap as Tap);
    return Promise.all([
      added.then((key) => (photo ? transaction.objectStore('photos').put(photo, key) : key)),
      transaction.done,
    ]);
  });

/**
 * Removes an entry and applies `update` to the snapshot in one transaction, so that the change never disappears from
 * view.
 */
export const removeEntry = ({ key }: Tap, update = (old: Snapshot): Snapshot => old): Promise<unknown> =>
  withDatabase((database) => {
    const transaction = database.transaction(['snapshot', 'taps', 'photos'], 'readwrite');
    const store = transaction.objectStore('snapshot');
    const updated = store.get('own').then((old) => old && store.put(update(old), 'own'));
    return Promise.all([
      updated,
      transaction.objectStore('taps').delete(key),
      transaction.objectStore('photos').delete(key),
      transaction.done,
    ]);
  });
