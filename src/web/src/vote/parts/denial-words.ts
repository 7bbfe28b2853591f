/** Text for the screen on which an owner reports a ballot or a registration that is not theirs. */
import { bilingual, chineseOnly } from '../../i18n/text.ts';

export const TEXTS = {
  ifNotCast: bilingual(
    '如果这一票不是您投的，请填写下面两项。',
    'If you did not cast this ballot, fill in both fields to object.',
  ),
  ifNotRegistered: bilingual(
    '请先问问家里人：每位业主都可以登记，一户仍然只有一票。都没办过，请填写下面两项。',
    'Ask your family first: each owner may register, and you still share one ballot. If nobody did, fill in both fields to object.',
  ),
  how: bilingual(
    '这会作为异议登记，工作人员必须查清并公开答复。您写的内容会加密保存，只公布姓。',
    'Staff must investigate and answer publicly. Your details are encrypted, and only your surname is published.',
  ),
  notCast: (serial: string, time: string) =>
    chineseOnly(`我没有投过票，但系统说这张通知单（编号 ${serial}）已有选票，时间 ${time}。请核对。`),
  notRegistered: (serial: string, time: string) =>
    chineseOnly(`我没有办过登记，但系统说这一户（通知单编号 ${serial}）有手机登记通过，时间 ${time}。请核对。`),
  name: bilingual('姓名', 'Name'),
  contact: bilingual('电话', 'Telephone'),
  more: bilingual('想补充的话（可不填）', 'Anything else (optional)'),
  send: bilingual('登记', 'Send'),
  sent: bilingual('已登记。异议编号', 'Received. Objection number:'),
  then: bilingual(
    '请记下编号。答复会在公开页上公布；急的话，请打通知单上的电话。',
    'Keep this number. The answer will appear on the public page. If it is urgent, call the number on your slip.',
  ),
  fields: bilingual('请填写姓名，和打得通的电话号码。', 'Enter your name and a working phone number.'),
} as const;

// The files in eslint.older.txt import this name.
export { TEXTS as T };
