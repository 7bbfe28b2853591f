/** Calls the demo and test routes outside `/api/v1`, which sign in as any user and set the clock. */
import { languageTag } from '../i18n/index.ts';
import { offline, refused } from './api.ts';

/** Sends a POST request if there is a body, and a GET request otherwise. */
export async function fetchDemo(
  path: string,
  body?: unknown,
  credentials: RequestCredentials = 'same-origin',
): Promise<Response> {
  const headers = { 'Accept-Language': languageTag() };
  const post = {
    method: 'POST',
    credentials,
    headers: { ...headers, 'Content-Type': 'application/json' },
    body: JSON.stringify(body),
  };

  const response = await fetch(`/api/${path}`, body === undefined ? { headers, credentials } : post).catch(() =>
    Promise.reject(offline()),
  );
  if (!response.ok) throw await refused(response);
  return response;
}

/** Signs in without a password. The response sets the staff console's session cookie. */
export const signInAs = (login: string): Promise<unknown> => fetchDemo('demo/sessions', { login });
