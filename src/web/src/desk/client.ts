/**
 * The service's interface for the staff, typed by `openapi.yaml`. Whatever is no success is thrown as `Refused`, with
 * the service's words in the page's language. A request of a session that has ended waits until somebody has signed in
 * again.
 */
import createClient from 'openapi-fetch';
import { ref } from 'vue';
import type { paths } from '../api/types.ts';
import { offline, refused, type Refused } from '../base/api.ts';
import { tag } from '../base/lang.ts';
import { noticeClock } from '../base/service.ts';
import { bearer, renew, signedInAgain } from './session.ts';
import { counted } from './waiting.ts';

/** Whether the service has said that its time needs confirming. `ClockAlert` clears it. */
export const isClockDoubted = ref(false);

async function once(request: Request): Promise<Response> {
  const own = request.clone();
  own.headers.set('Accept-Language', tag());
  own.headers.set('Authorization', `Bearer ${bearer()}`);
  const response = await fetch(own, { credentials: 'omit', redirect: 'error', cache: 'no-cache' }).catch(() =>
    Promise.reject(offline()),
  );
  noticeClock(response, true);
  return response;
}

/** A refused step or file has a general title. Its detail says what is wrong with it, unless its fields do. */
async function explainRefusal(response: Response): Promise<Refused> {
  const { detail } = (await response
    .clone()
    .json()
    .catch(() => ({}))) as { detail?: unknown };
  const refusal = await refused(response);
  if (refusal.code === 'clock_doubted') isClockDoubted.value = true;
  if (typeof detail === 'string' && [409, 422].includes(response.status) && refusal.fields.length === 0)
    refusal.message = detail;
  return refusal;
}

async function send(request: Request): Promise<Response> {
  const changes = request.method !== 'GET';
  let response = await counted(changes, once(request));
  // A wrong password is a 401 too, and sending it again would only lock the account.
  while (response.status === 401 && (await refused(response.clone())).code !== 'sign_in_failed') {
    if (!(await renew())) await signedInAgain();
    response = await counted(changes, once(request));
  }
  if (!response.ok) throw await explainRefusal(response);
  return response;
}

/** Lists can also be asked for as spreadsheets: `saveSheet` does that. */
export const api = createClient<paths, 'application/json' | 'text/html'>({ baseUrl: location.origin, fetch: send });

/** The body of an answer: `await read(api.GET('/api/v1/work'))`. */
export async function read<T>(asked: Promise<{ data?: T }>): Promise<T> {
  const { data } = await asked;
  return data as T;
}

/** Something with the version that has to be named to change it (`If-Match`). */
export interface Versioned<T> {
  readonly value: T;
  readonly version: string;
}

/** Like `read`, with the version. */
export async function readVersion<T>(asked: Promise<{ data?: T; response: Response }>): Promise<Versioned<T>> {
  const { data, response } = await asked;
  return { value: data as T, version: response.headers.get('etag') ?? '' };
}

/** A file of the service. `path` begins with `/api/v1/`. */
export async function download(path: string, media = '*/*'): Promise<Blob> {
  const response = await send(new Request(new URL(path, location.origin), { headers: { Accept: media } }));
  return response.blob().catch(() => Promise.reject(offline()));
}
