import { bilingual } from '../../../i18n/text.ts';

export const TEXTS = {
  title: bilingual('当面核验', 'ID check'),
  whichFlat: bilingual('您是哪一户？', 'Which flat is yours?'),
  isRegistered: bilingual('您登记过了，不用再找工作人员。', 'You are registered, so you need not see staff again.'),
  whyToSignIn: bilingual(
    '请工作人员当面看一次证件，以后就能用这部手机打开“我家”。',
    'Show staff your ID once, and you can then open My Home on this phone.',
  ),
  whyToAct: bilingual(
    '这件事要请工作人员当面看证件，以前核验过的也要再看。核验后一小时内办好就行。',
    'Staff must see your ID for this, even if they have checked you before. You then have an hour to finish.',
  ),
  tooEarly: bilingual(
    '现在还不能核验。请找小区的负责人：导入业主名册，再邀请一位计票人，就能核验了。',
    'ID checks are not available yet. The chair must first import the owner roll and invite a teller.',
  ),
  name: bilingual('业主姓名', 'Owner’s name'),
  ownName: bilingual('写您自己的，和身份证上一样', 'Your own name, as on your ID card'),
  ownPhone: bilingual('请用您自己的手机，核验后它会记住您。', 'Use your own phone, because it will remember you.'),
  next: bilingual('下一步', 'Next'),
  requestEnded: bilingual(
    '刚才的码过期了，或者没有通过核验。见到工作人员时，请再点“下一步”。',
    'That code has expired or was declined. Tap Next again when you are with a member of staff.',
  ),

  showCode: bilingual('请工作人员扫这个码', 'Let staff scan this code'),
  code: bilingual('给工作人员扫的二维码', 'QR code for staff to scan'),
  serial: bilingual('念出数字，或者请工作人员扫码', 'Read this out, or let staff scan the code'),
  tenMinutes: bilingual(
    '10 分钟有效，见面时再打开就行',
    'The code is valid for 10 minutes, so open it when you meet staff',
  ),
  who: bilingual('找谁', 'Who'),
  where: bilingual('地点', 'Where'),
  when: bilingual('时间', 'When'),
  bring: bilingual('带上', 'Bring'),
  idAndPhone: bilingual('身份证和这部手机', 'Your ID card and this phone'),
  call: bilingual('打电话约工作人员', 'Call staff to arrange it'),
  notRemembered: bilingual(
    '工作人员已经确认，但这部手机还没记住您。请检查网络，并在浏览器设置里允许 Cookie。',
    'Staff have confirmed you, but this phone has not saved the check. Check your connection and allow cookies.',
  ),
};
