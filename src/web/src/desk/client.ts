/**
 * The staff API client, typed from `all-operations.yaml`. Errors are thrown as `Refused`, with the server's message in the
 * page's language. If the session has expired, a request waits until the user signs in again.
 */
import createClient from 'openapi-fetch';
import { ref } from 'vue';
import type { paths } from '../api/types.ts';
import { offline, refused, type Refused } from '../base/api.ts';
import { noticeClock } from '../base/service.ts';
import { uploadPatiently } from '../base/upload-queue.ts';
import { languageTag } from '../i18n/index.ts';
import { readRefusal } from './refusal.ts';
import { bearer, renew, waitForSignIn } from './session.ts';
import { trackRequest } from './waiting.ts';

/** Whether the server has reported that its clock needs confirming. `ClockAlert` resets this. */
export const isClockDoubted = ref(false);

async function sendOnce(request: Request): Promise<Response> {
  const copy = request.clone();
  copy.headers.set('Accept-Language', languageTag());
  copy.headers.set('Authorization', `Bearer ${bearer()}`);

  const response = await fetch(copy, { credentials: 'omit', redirect: 'error', cache: 'no-cache' }).catch(() =>
    Promise.reject(offline()),
  );
  noticeClock(response, true);
  return response;
}

async function explainRefusal(response: Response): Promise<Refused> {
  const refusal = await readRefusal(response);

  if (refusal.code === 'clock_doubted') isClockDoubted.value = true;
  return refusal;
}

async function send(request: Request): Promise<Response> {
  const isWrite = request.method !== 'GET';
  const isFile = request.headers.get('Content-Type') === 'application/octet-stream';
  const attempt = (): Promise<Response> =>
    trackRequest(isWrite, isFile ? uploadPatiently(() => sendOnce(request)) : sendOnce(request));
  let response = await attempt();

  // A wrong password also returns 401, but retrying it would lock the account.
  while (response.status === 401 && (await refused(response.clone())).code !== 'sign_in_failed') {
    if (!(await renew())) await waitForSignIn();
    response = await attempt();
  }

  if (!response.ok) throw await explainRefusal(response);
  return response;
}

/** The typed client. To download a list as a spreadsheet, use `saveSheet`. */
export const api = createClient<paths, 'application/json' | 'text/html'>({ baseUrl: location.origin, fetch: send });

/** Returns the response body, as in `await read(api.GET('/api/v1/work'))`. */
export async function read<T>(pending: Promise<{ data?: T }>): Promise<T> {
  const { data } = await pending;
  return data as T;
}

/** A value and its version, which must be sent in `If-Match` to update it. */
export interface Versioned<T> {
  readonly value: T;
  readonly version: string;
}

/** Like `read`, but also returns the version. */
export async function readVersion<T>(pending: Promise<{ data?: T; response: Response }>): Promise<Versioned<T>> {
  const { data, response } = await pending;
  return { value: data as T, version: response.headers.get('etag') ?? '' };
}

/** Downloads a file from the server. `path` begins with `/api/v1/`. */
export async function download(path: string, media = '*/*'): Promise<Blob> {
  const response = await send(new Request(new URL(path, location.origin), { headers: { Accept: media } }));
  return response.blob().catch(() => Promise.reject(offline()));
}
