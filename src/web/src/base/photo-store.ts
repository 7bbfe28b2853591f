/**
 * Holds the photos of unfinished forms in IndexedDB, because they do not fit in session storage. IndexedDB outlasts the
 * tab, so the photos of abandoned forms have to be swept up. Without IndexedDB, photos last only until a reload.
 */
import { service } from './service.ts';

interface StoredPhoto {
  readonly type: string;
  /** Safari cannot store a Blob in private browsing. */
  readonly bytes: ArrayBuffer;
}

const STORE = 'photos';
const TOUR_SUFFIX = '-tour';
/** Safari on iOS 14.6 may never answer an open request (WebKit bug 226547). */
const OPEN_TIMEOUT_MS = 3000;
const inMemory = new Map<string, StoredPhoto>();

function openDatabase(): Promise<IDBDatabase> {
  return new Promise((resolve, reject) => {
    const request = indexedDB.open('yepiao.drafts');
    request.onupgradeneeded = () => request.result.createObjectStore(STORE);
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(new Error('IndexedDB is unavailable'));
    setTimeout(() => reject(new Error('IndexedDB does not answer')), OPEN_TIMEOUT_MS);
  });
}

/** Runs one request and waits for it to commit. Returns `undefined` if storage is full, forbidden or stuck. */
async function transact(run: (store: IDBObjectStore) => IDBRequest): Promise<unknown> {
  let database: IDBDatabase | undefined;
  try {
    database = await openDatabase();
    const transaction = database.transaction(STORE, 'readwrite');
    const request = run(transaction.objectStore(STORE));

    return await new Promise((resolve) => {
      transaction.oncomplete = () => resolve(request.result);
      transaction.onabort = () => resolve(undefined);
    });
  } catch {
    return undefined;
  } finally {
    database?.close();
  }
}

/** Returns the photo's ID. IDs start with the time, so they sort by age. */
export async function storePhoto(file: Blob): Promise<string> {
  const id = `${Date.now()}-${Math.random().toString(36).slice(2)}${service.isTour ? TOUR_SUFFIX : ''}`;
  // iPhones have `Blob.arrayBuffer` only from iOS 14.2.
  const photo = { type: file.type, bytes: await new Response(file).arrayBuffer() };

  if ((await transact((store) => store.put(photo, id))) === undefined) inMemory.set(id, photo);
  return id;
}

export async function loadPhoto(id: string): Promise<Blob | undefined> {
  const photo = inMemory.get(id) ?? ((await transact((store) => store.get(id))) as StoredPhoto | undefined);
  return photo && new Blob([photo.bytes], { type: photo.type });
}

export async function deletePhoto(id: string): Promise<void> {
  inMemory.delete(id);
  await transact((store) => store.delete(id));
}

export async function deletePhotosBefore(time: number): Promise<void> {
  await transact((store) => store.delete(IDBKeyRange.upperBound(String(time))));
}

/** Spares the photos of a real service that uses the same origin at other times. */
export async function deleteTourPhotos(): Promise<void> {
  const ids = ((await transact((store) => store.getAllKeys())) ?? []) as string[];

  await Promise.all(ids.filter((id) => id.endsWith(TOUR_SUFFIX)).map(deletePhoto));
}
