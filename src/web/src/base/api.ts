/**
 * The service's interface, from a page of its own. What it refuses (RFC 9457) is thrown as `Refused`, with the service's words for it in
 * the page's language; no answer at all is `offline`, and an answer that the page cannot use is `busy`.
 *
 * Paths begin behind `/api/v1/public/`. No cookie goes along or is kept, unless `withCookies` asks for it.
 */
import { tag } from './lang.ts';
import type { ResponseBody } from '../api/responses.ts';
import { said, type Said } from '../audit/said.ts';
import { noticeClock } from './service.ts';

/** A field that is wrong. */
export interface FieldProblem {
  /** JSON pointer into what was sent. */
  readonly pointer: string;
  /** What is wrong, in words. */
  readonly detail: string;
  /** The service's code for what is wrong. */
  readonly code?: string;
}

/** Why there is no answer, in words. */
export class Refused extends Error {
  /** The service's code; `offline`, `busy`. */
  readonly code: string;
  /** HTTP's status; 0 where nobody answered. */
  readonly status: number;
  /** Seconds to wait before the next attempt, if the service said so. */
  readonly wait: number;
  /** For whoever helps: names the request. */
  readonly number: string;
  /** Which fields of what was sent are wrong. */
  readonly fields: readonly FieldProblem[];

  constructor(code: string, title: string, status = 0, wait = 0, number = '', fields: readonly FieldProblem[] = []) {
    super(title);
    this.name = 'Refused';
    this.code = code;
    this.status = status;
    this.wait = wait;
    this.number = number;
    this.fields = fields;
  }
}

const BUSY = said('现在人太多，系统忙不过来', 'The service is busy');
const TOO_LARGE = said('文件超过了服务器的上传限制', 'The file is larger than this server allows');
const words = (own: Said): string => (tag() === 'en' ? own.en : own.zh);

/** Whom the reader can ask: the staff, unless they are the staff. */
let helper = said('工作人员', 'the staff');
export function helpedBy(who: Said): void {
  helper = who;
}

let offlineWords = {
  message: said('网络断了', 'No connection'),
  advice: said('请检查网络，然后再试一次。', 'Check your connection, then try again.'),
};

/** Replaces what the page says when the service does not answer. */
export function setOfflineWords(replacement: typeof offlineWords): void {
  offlineWords = replacement;
}

/** What to do next, where a page knows nothing better. */
export function nextStep({ code, status, wait }: Refused): Said {
  const minutes = Math.ceil(wait / 60);
  if (status === 429 && minutes > 1) return said(`请等 ${minutes} 分钟，再试一次。`, `Wait ${minutes} minutes, then try again.`);
  if (code === 'offline') return offlineWords.advice;
  if (code === 'busy' || status === 429) return said('请等一分钟，再试一次。', 'Wait a minute, then try again.');
  if (status >= 500) return said(`请过一会儿再试；还是不行，请把下面的编号告诉${helper.zh}。`, `Try again later; if it fails again, tell ${helper.en} the number below.`);
  return said(`如果不清楚怎么办，请联系${helper.zh}。`, `If you are not sure what to do, ask ${helper.en}.`);
}

export interface Ask {
  /** JSON to send, which makes it a POST unless another method is named. */
  readonly body?: unknown;
  /** A file to send as it is, in the place of JSON. */
  readonly file?: Blob;
  /** Decides how often to send the request. By default it is sent once. */
  readonly repeat?: (send: () => Promise<Response>) => Promise<Response>;
  readonly method?: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';
  /** `Authorization: Bearer …`. */
  readonly token?: string;
  readonly headers?: Readonly<Record<string, string>>;
  /** Whether a copy that the browser kept for a minute will not do. */
  readonly fresh?: boolean;
  /** For the few routes that set or read an owner's cookie. */
  readonly withCookies?: boolean;
  /** Milliseconds until an answer is no longer waited for. */
  readonly patience?: number;
}

async function asked(path: string, { body, file, repeat, method, token, headers, fresh = false, withCookies, patience = 30_000 }: Ask): Promise<Response> {
  const own: Record<string, string> = { 'Accept-Language': tag(), ...headers };
  if (body !== undefined) own['Content-Type'] = 'application/json';
  if (file !== undefined) own['Content-Type'] = 'application/octet-stream';
  if (token !== undefined) own['Authorization'] = `Bearer ${token}`;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const send = (): Promise<Response> => {
    const limit = new AbortController();
    clearTimeout(timer);
    timer = setTimeout(() => limit.abort(), patience);
    return fetch(`/api/v1/public/${path}`, {
      method: method ?? (body === undefined && file === undefined ? 'GET' : 'POST'),
      headers: own,
      body: file ?? (body === undefined ? null : JSON.stringify(body)),
      cache: fresh ? 'no-cache' : 'default',
      credentials: withCookies ? 'same-origin' : 'omit',
      redirect: 'error',
      referrerPolicy: 'no-referrer',
      signal: limit.signal,
    });
  };
  try {
    const response = await (repeat ? repeat(send) : send());
    noticeClock(response, fresh);
    if (response.ok) return response;
    throw await refused(response);
  } catch (reason) {
    if (reason instanceof Refused) throw reason;
    throw offline();
  } finally {
    clearTimeout(timer);
  }
}

/** Why the service refused, from its answer. */
export async function refused(response: Response): Promise<Refused> {
  const problem: { code?: unknown; title?: unknown; instance?: unknown; errors?: unknown } = await response.json().catch(() => ({}));
  const wait = Number(response.headers.get('retry-after')) || 0;
  // Without a code it is a proxy that answers in the service's place.
  if (typeof problem.code !== 'string' || typeof problem.title !== 'string') {
    if (response.status === 413) return new Refused('too_large', words(TOO_LARGE), response.status);
    return new Refused('busy', words(BUSY), response.status, wait);
  }
  const number = typeof problem.instance === 'string' ? problem.instance.replace('urn:uuid:', '') : '';
  return new Refused(problem.code, problem.title, response.status, wait, number, fieldsOf(problem.errors));
}

function fieldsOf(errors: unknown): FieldProblem[] {
  if (!Array.isArray(errors)) return [];
  return errors.flatMap((own: { pointer?: unknown; detail?: unknown; code?: unknown } | null) =>
    typeof own?.pointer === 'string' ? [{ pointer: own.pointer, detail: typeof own.detail === 'string' ? own.detail : '', code: typeof own.code === 'string' ? own.code : '' }] : [],
  );
}

/** JSON. What it looks like is the interface's promise (`src/api/types.ts`). */
export async function json<T>(path: string, ask: Ask = {}): Promise<T> {
  const response = await asked(path, ask);
  if (response.status === 204) return undefined as T;
  return response.json().catch(() => broken(response)) as Promise<T>;
}

interface FetchJson {
  <Path extends string, Method extends NonNullable<Ask['method']>>(path: Path, ask: Ask & { method: Method }): Promise<ResponseBody<Path, Method>>;
  <Path extends string>(path: Path, ask: Ask & ({ body: unknown } | { file: Blob })): Promise<ResponseBody<Path, 'POST'>>;
  <Path extends string>(path: Path, ask?: Ask): Promise<ResponseBody<Path>>;
}

/** The same function as `json`, but the path and the method decide the type of the response, from the API description. New code uses this one. */
export const fetchJson: FetchJson = json;

/** A text, or the exact bytes of a document. */
export async function text(path: string, ask: Ask = {}): Promise<string> {
  const response = await asked(path, ask);
  return response.text().catch(() => broken(response));
}

/** The exact bytes of a document. */
export async function bytes(path: string, ask: Ask = {}): Promise<Uint8Array> {
  const response = await asked(path, ask);
  return response.arrayBuffer().then((own) => new Uint8Array(own), () => broken(response));
}

/** Nobody answered. */
export const offline = (): Refused => new Refused('offline', words(offlineWords.message));

/** The connection went in the middle of an answer. */
function broken(response: Response): never {
  throw new Refused('offline', words(offlineWords.message), response.status);
}
