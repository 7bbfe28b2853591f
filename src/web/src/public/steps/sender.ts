/** The first step of a form that needs no SMS code: who is sending it. */
import type { Address } from '../../base/identity/identity.ts';
import { chineseOnly, type Bilingual } from '../../i18n/text.ts';
import type { Step } from './steps.ts';
import { STEP_TEXTS } from './words.ts';

export interface Sender {
  unit: Address;
  name: string;
  phone: string;
}

/** The common ways to write two addresses. The server knows more of them. */
const TWO_FLATS = new RegExp(
  chineseOnly(
    '\\d(?:-|栋|幢|号楼|单元)[1-9]\\d{2,3}室?[\\s、,;(和与及原]+[1-9]\\d?(?:-|栋|幢|号楼)(?:\\d\\d?(?:-|单元))?\\d{3}',
  ),
);

const DIALLED_AT_HOME = /^(?:(?:86)?1\d{10}|\d{7,8}|0\d{9,11}|85[23]0*\d{8}|8860*\d{9})$/;
const DIALLED_ABROAD = /^(?:\+|00)\d{8,15}$/;

/** Repeats the server's rule, which would otherwise be applied only after the last step. */
function isCallable(typed: string): boolean {
  const text = typed.normalize('NFKC');
  if (/[\p{L}*]/u.test(text)) return false;

  return DIALLED_AT_HOME.test(text.replace(/\D/g, '')) || DIALLED_ABROAD.test(text.replace(/[^\d+]/g, ''));
}

function findFlatProblem({ building, room }: Address): Bilingual | false {
  if (!room) return STEP_TEXTS.flatMissing;
  return !building && TWO_FLATS.test(room.normalize('NFKC')) && STEP_TEXTS.severalFlats;
}

export const toSenderStep = (sender: Sender): Step<'sender'> => ({
  name: 'sender',
  fields: ['unit', 'name', 'phone'],
  validate: () => ({
    unit: findFlatProblem(sender.unit),
    name: !sender.name.trim() && STEP_TEXTS.nameMissing,
    phone: sender.phone.trim() !== '' && !isCallable(sender.phone) && STEP_TEXTS.phoneWrong,
  }),
});
