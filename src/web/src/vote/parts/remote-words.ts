/** Words of the way from a message to the ballot. */
import { said } from '../../audit/said.ts';

export const W = {
  title: said('输入通知单编号', 'Enter your slip number'),
  scan: said('请扫投票通知单', 'Scan your slip'),
  noSms: said('不用输入编号。没有通知单，请打公告上的电话。', 'There is no number to enter. If you have no slip, call the number on the notice.'),
  how: said('编号在短信里，一共 8 个字母和数字，比如 K7P4-92XD。', 'It is in the message: 8 letters and digits, such as K7P4-92XD.'),
  serial: said('通知单编号', 'Slip number'),
  send: said('发送验证码', 'Send the code'),
  misread: said('编号不对，有一处看错或打错了。请对着短信再看一遍。', 'This number is incorrect. Check it against the message.'),
  printed: said('手里有纸质通知单的，请扫通知单上的二维码，不用输编号。', 'If you have a printed slip, scan its QR code instead.'),

  prove: said('请证明是您本人', 'Confirm your identity'),
  code: said('6 位验证码', '6-digit code'),
  lastFour: said('您证件号码的最后四位', 'The last four characters of your ID number'),
  why: said('短信可能被别人看到，所以还要这四位。', 'These are needed in case someone else sees your messages.'),
  open: said('打开选票', 'Open the ballot'),
  resend: said('重新发一次', 'Send another'),
  resendIn: (seconds: number) => said(`${String(seconds)} 秒后可以重新发`, `Resend in ${String(seconds)} s`),
  other: said('换一个编号', 'Another number'),
  outage: said('请过一会儿再试；也可以打公告上的电话，改用纸质选票。', 'Try again later, or call the number on the notice for a paper ballot.'),
  notGot: said(
    '这次投票只认名册上原来的手机号。请到小区主页点“去投票”，申请委托别人或改用纸质选票；也可以打公告上的电话。',
    'This poll uses the phone number that was on the roll. Ask to vote by proxy or on paper under “Vote” on your community’s page, or call the number on the notice.',
  ),
  findEstate: said('找我的小区', 'Find my community'),
} as const;
