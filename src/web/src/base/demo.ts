/** The routes that only a demo or a test has, outside of `/api/v1`: signing in as anybody, and setting the clock. */
import { offline, refused } from './api.ts';
import { tag } from './lang.ts';

/** With a body it is a POST. */
export async function askDemo(path: string, body?: unknown): Promise<Response> {
  const headers = { 'Accept-Language': tag() };
  const post = {
    method: 'POST',
    headers: { ...headers, 'Content-Type': 'application/json' },
    body: JSON.stringify(body),
  };
  const response = await fetch(`/api/${path}`, body === undefined ? { headers } : post).catch(() =>
    Promise.reject(offline()),
  );
  if (!response.ok) throw await refused(response);
  return response;
}

/** Signs in without a password. The cookie of the answer is all that the desk needs. */
export const signInAs = (login: string): Promise<unknown> => askDemo('demo/sessions', { login });
