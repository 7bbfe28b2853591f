/** Who helps owners, asked once for all notices and slips of a poll. */
import { Refused } from '../../base/api.ts';
import { say } from '../../base/lang.ts';
import { isMistypedPhone } from '../../public/objections/phone.ts';
import { api, read, readVersion } from '../client.ts';
import { T } from './words.ts';

export interface Helper {
  name: string;
  phone: string;
  place: string;
}

/** Whether the service will take it as a number to call. */
export const isPhone = (text: string): boolean => /^[+\s-]*(?:\d[+\s-]*){5,}$/.test(text.normalize('NFKC'));

/**
 * Names the helper of a poll that has none. The ballot box stands at the helper's place until somebody changes that.
 */
export async function saveHelper(
  path: { community: string; poll: string },
  { name, phone, place }: Helper,
): Promise<void> {
  const { value, version } = await readVersion(
    api.GET('/api/v1/communities/{community}/polls/{poll}', { params: { path } }),
  );
  if (value.contact) return;
  const body = { name: name.trim(), phone: phone.trim(), place: place.trim(), boxes: [place.trim()] };
  await read(
    api.PUT('/api/v1/communities/{community}/polls/{poll}/contact', {
      params: { path, header: { 'If-Match': version } },
      body,
    }),
  );
}

/** Hotlines such as 12345 and 962121 are no owner's number, but can be a helper's. */
const MAX_HOTLINE_LENGTH = 6;

export const isMistypedMobile = (text: string): boolean =>
  text.trim().length > MAX_HOTLINE_LENGTH && isMistypedPhone(text);

/** Refuses such a number at the field `phone`, since every notice and slip would print it. */
export function checkMobile(phone: string): void {
  if (isMistypedMobile(phone))
    throw new Refused('fields', say(T.mobileDigits), 422, 0, '', [{ pointer: '/phone', detail: say(T.mobileDigits) }]);
}
