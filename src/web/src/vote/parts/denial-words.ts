/** Text for the screen on which an owner reports a ballot that they did not cast. */
import { said } from '../../audit/said.ts';

export const T = {
  how: said(
    '如果这一票不是您投的，请填写下面两项。这会作为异议登记，工作人员必须查清并公开答复。您写的内容会加密保存，只公布姓。',
    'If you did not cast this ballot, fill in both fields to object. Staff must investigate and answer publicly. Your details are encrypted, and only your surname is published.',
  ),
  name: said('姓名', 'Name'),
  contact: said('电话', 'Telephone'),
  more: said('想补充的话（可不填）', 'Anything else (optional)'),
  send: said('登记', 'Send'),
  sent: said('已登记。异议编号', 'Received. Objection number:'),
  then: said(
    '请记下编号。答复会在公开页上公布；急的话，请打通知单上的电话。',
    'Keep this number. The answer will appear on the public page. If it is urgent, call the number on your slip.',
  ),
  fields: said('请填写姓名，和打得通的电话号码。', 'Enter your name and a working phone number.'),
} as const;
