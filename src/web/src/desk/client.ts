/**
 * The staff API client, typed from `all-operations.yaml`. Errors are thrown as `Refused`, with the server's message in the
 * page's language. If the session has expired, a request waits until the user signs in again.
 */
import createClient, { type ClientPathsWithMethod, type MaybeOptionalInit, type MethodResponse } from 'openapi-fetch';
import { ref } from 'vue';
import type { paths } from '../api/types.ts';
import { offline, refused, type Refused } from '../base/api.ts';
import type { Page, RowOf } from '../base/query.ts';
import { noticeClock } from '../base/service.ts';
import { uploadPatiently } from '../base/upload-queue.ts';
import { languageTag } from '../i18n/index.ts';
import { readRefusal } from './refusal.ts';
import { bearer, renew, waitForSignIn } from './session.ts';
import { trackRequest } from './waiting.ts';
import { readWhole } from './whole.ts';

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

const client = createClient<paths, 'application/json' | 'text/html'>({ baseUrl: location.origin, fetch: send });

/** A value and its version, which must be sent in `If-Match` to update it. */
export interface Versioned<T> {
  readonly value: T;
  readonly version: string;
}

type Method = 'get' | 'post' | 'put' | 'patch' | 'delete';

/** The methods of `client`. Because `send` throws on any error, they can return the response body itself. */
type Api<HasVersion> = {
  readonly [Name in Method as Uppercase<Name>]: <
    Route extends ClientPathsWithMethod<typeof client, Name>,
    Options extends MaybeOptionalInit<paths[Route], Name>,
  >(
    route: Route,
    ...options: undefined extends Options ? [Options?] : [Options]
  ) => Promise<
    HasVersion extends true
      ? Versioned<MethodResponse<typeof client, Name, Route, Options>>
      : MethodResponse<typeof client, Name, Route, Options>
  >;
};

type Outcome = { data?: unknown; response: Response };
const request = client.request as (method: Method, route: string, options?: object) => Promise<Outcome>;

function createApi(unwrap: (outcome: Outcome) => unknown): unknown {
  const call = (method: Method) => (route: string, options?: object) => request(method, route, options).then(unwrap);
  return { GET: call('get'), POST: call('post'), PUT: call('put'), PATCH: call('patch'), DELETE: call('delete') };
}

/** The typed client, as in `await api.GET('/api/v1/work')`. To download a list as a spreadsheet, use `saveSheet`. */
export const api = createApi(({ data }) => data) as Api<false>;

/** Like `api`, but also returns the version. */
export const versioned = createApi(({ data, response }) => ({
  value: data,
  version: response.headers.get('etag') ?? '',
})) as Api<true>;

/** The options that send a file as it is. The generated types describe such a body as a string. */
export const fileBody = (file: Blob) => ({
  headers: { 'Content-Type': 'application/octet-stream' },
  body: '',
  bodySerializer: () => file,
});

/** Fetches every page of a list of a few hundred rows, for screens that count, group or search it in the browser. */
export function readAll<Route extends keyof paths>(
  route: Route,
  params: NonNullable<paths[Route]['get']>['parameters'],
): Promise<RowOf<Route>[]> {
  const { query } = params as { query?: object };

  return readWhole(async (cursor) => {
    const { data } = await request('get', route, { params: { ...params, query: { limit: 200, ...query, cursor } } });
    return data as Page<RowOf<Route>>;
  });
}

/** Downloads a file from the server. `path` begins with `/api/v1/`. */
export async function download(path: string, media = '*/*'): Promise<Blob> {
  const response = await send(new Request(new URL(path, location.origin), { headers: { Accept: media } }));
  return response.blob().catch(() => Promise.reject(offline()));
}
