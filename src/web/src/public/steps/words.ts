/** Texts that the registration and nomination forms share. */
import { bilingual, type Bilingual } from '../../i18n/text.ts';

export const STEP_TEXTS = {
  next: bilingual('下一步', 'Next'),
  sending: bilingual('正在提交…', 'Sending…'),
  change: bilingual('修改', 'Change'),
  check: bilingual('请核对，再提交', 'Check your answers'),
  optional: bilingual('（选填）', ' (optional)'),
  notGiven: bilingual('没有填', 'Not given'),
  choose: bilingual('请选一个', 'Please choose one'),
  whichFlat: bilingual('您是哪一户？', 'Which flat is yours?'),
  flat: bilingual('房号', 'Flat'),
  name: bilingual('姓名', 'Name'),
  phone: bilingual('电话', 'Phone'),
  flatMissing: bilingual('请填房号', 'Enter your flat'),
  severalFlats: bilingual(
    '一次只能填一套房的房号，如 3-2-501。有几套房的，请先填其中一套',
    'Enter only one flat, such as 3-2-501. If you have several, start with one of them',
  ),
  nameMissing: bilingual('请填姓名', 'Enter your name'),
  phoneWrong: bilingual(
    '号码不对。手机号是 11 位，座机请带区号，境外号码请以 + 开头',
    'Enter an 11-digit mobile number, a landline with its area code, or + and an international number',
  ),
  underAge: bilingual('未满十八周岁不能报名，请核对出生年份', 'You must be at least 18. Check your year of birth'),
  takePhoto: bilingual('拍照', 'Take a photo'),
  noPhoto: bilingual('没有照片', 'No photo'),
  withoutPhoto: bilingual('先不放照片', 'Continue without a photo'),
  home: bilingual('回到首页', 'Back to the start'),
  toldBySms: bilingual('结果会发短信告诉您。', 'You will get the result by SMS.'),
} satisfies Record<string, Bilingual>;
