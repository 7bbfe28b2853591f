/** The text and contact details of an objection or issue. None of this is published. */
import { Refused } from '../../base/api.ts';
import { toChineseFlat } from '../../base/flat-label.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { isMistypedPhone } from './phone.ts';
import { W as TEXTS } from './words.ts';

export interface Statement {
  text: string;
  name: string;
  room: string;
  contact: string;
}

export const emptyStatement = (): Statement => ({ text: '', name: '', room: '', contact: '' });

const WRONG_PHONE = bilingual('号码的位数不对，请核对：手机号是 11 位', 'A mobile number has 11 digits');

/** Validates and trims a statement. Throws a field error if the phone number is mistyped. */
export function readStatement({ text, name, room, contact }: Statement): Statement {
  if (isMistypedPhone(contact))
    throw new Refused('fields', t(TEXTS.fix), 422, 0, '', [{ pointer: '/contact', detail: t(WRONG_PHONE) }]);

  // Staff read the flat in Chinese, and the service treats its commas as separators between flats.
  return { text: text.trim(), name: name.trim(), room: toChineseFlat(room.trim()), contact: contact.trim() };
}
