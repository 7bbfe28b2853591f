/** The contact for owners, which is entered once and used on all of a poll's notices and slips. */
import { t } from '../../i18n/index.ts';
import { isMistypedPhone } from '../../public/objections/phone.ts';
import { api, versioned } from '../client.ts';
import type { PollPath } from '../parts/place.ts';
import { refuseFields } from '../validate.ts';
import { TEXTS } from './words.ts';

export interface Helper {
  name: string;
  phone: string;
  place: string;
}

/** Whether the API will accept the text as a contact phone number. */
export const isPhone = (text: string): boolean => /^[+\s-]*(?:\d[+\s-]*){5,}$/.test(text.normalize('NFKC'));

/** Sets the poll's contact unless it already has one. The ballot box defaults to the contact's location. */
export async function saveHelper(path: PollPath, { name, phone, place }: Helper): Promise<void> {
  const { value, version } = await versioned.GET('/api/v1/communities/{community}/polls/{poll}', { params: { path } });
  if (value.contact) return;

  const body = { name: name.trim(), phone: phone.trim(), place: place.trim(), boxes: [place.trim()] };
  await api.PUT('/api/v1/communities/{community}/polls/{poll}/contact', {
    params: { path, header: { 'If-Match': version } },
    body,
  });
}

/** Short hotline numbers such as 12345 and 962121 are valid for a contact, though not for an owner. */
const MAX_HOTLINE_LENGTH = 6;

export const isMistypedMobile = (text: string): boolean =>
  text.trim().length > MAX_HOTLINE_LENGTH && isMistypedPhone(text);

/** Throws a `phone` field error for a mistyped mobile number, which would otherwise appear on every notice and slip. */
export function checkMobile(phone: string): void {
  if (isMistypedMobile(phone)) refuseFields(TEXTS.mobileDigits, [{ pointer: '/phone', detail: t(TEXTS.mobileDigits) }]);
}
