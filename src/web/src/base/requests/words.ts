import { bilingual, type Bilingual } from '../../i18n/text.ts';
import type { Way } from './request.ts';

export const REQUEST_TEXTS = {
  what: bilingual('您需要什么', 'What you need'),
  how: bilingual('选一种办法', 'Choose an option'),
  phone: bilingual('您现在用的电话', 'Your current number'),
  phoneHint: bilingual(
    '工作人员打这个电话。国外号码前面加 + 和区号',
    'Staff will call this number. If abroad, start with + and the country code',
  ),
  address: bilingual('选票寄到哪里', 'Where to post the ballot'),
  addressHint: bilingual('省、市、街道、门牌号和收件人', 'The full address and the recipient’s name'),
  wholeFlat: bilingual('请连楼栋、单元一起填，如 3-2-501。', 'Include the building and stairwell, e.g. 3-2-501.'),
  send: bilingual('告诉工作人员', 'Tell the staff'),
  taken: bilingual('工作人员已经收到', 'Staff have received your request'),
  whoDoesWhat: bilingual('接下来怎么办', 'What comes next'),
  ifBallotCame: bilingual('如果收到了选票', 'If a ballot reaches you'),
  lookAgain: bilingual(
    '办到哪一步，用这部手机再打开这一页就能看到。',
    'Reopen this page on this phone to check progress.',
  ),
  toldBySms: bilingual('办好以后，会发短信告诉您。', 'An SMS will tell you when it is done.'),
  askAgain: bilingual('再申请一次', 'Ask again'),
  toCommunity: bilingual('回小区首页', 'Community page'),
  tooEarly: bilingual(
    '投票的准备还没有做好，做好以后才能在这里申请。等不及，请打电话。',
    'You can make a request once voting has been set up. If it is urgent, please call.',
  ),
  tooLate: bilingual('这次表决现在不在投票，不能申请。', 'This poll is not accepting requests now.'),
} satisfies Record<string, Bilingual>;

export const CHOICES: Readonly<Record<Way, Bilingual>> = {
  slip: bilingual('补一张投票通知单', 'A new slip'),
  paper: bilingual('要一张纸质选票', 'A paper ballot'),
  sms: bilingual('短信发通知单（名册上的手机号要还在用）', 'A slip by SMS (the number on the roll must still work)'),
  post: bilingual('邮寄纸质选票（换了号码也行）', 'A postal ballot (even if your number has changed)'),
  proxy: bilingual('委托别人代投（换了号码也行）', 'A proxy vote (even if your number has changed)'),
};

/**
 * Lists the voting steps for an owner who is away. `place` is the staff's address, and `end` is the voting deadline.
 */
export function listSteps(way: Way, place: Bilingual, end: Bilingual, isSigned: boolean): Bilingual[] {
  const signedPart = isSigned ? bilingual('票', 'it') : bilingual('信封', 'the envelope');

  switch (way) {
    case 'slip':
    case 'paper':
      return [];
    case 'sms':
      return [
        bilingual(
          '工作人员打电话核对，再把通知单发到名册上的手机。纸质通知单同时作废。',
          'Staff will call to confirm, then text the slip to your number on the roll. The printed slip will stop working.',
        ),
        bilingual(
          `您照着短信，在 ${end.zh} 前用手机投票。要填证件号码的最后四位。`,
          `Follow the message to vote by ${end.en}. You will need the last four characters of your ID number.`,
        ),
      ];
    case 'post':
      return [
        bilingual(
          '工作人员先用电话或视频核对您是业主，再把选票寄给您。视频时要看身份证和房产证。',
          'Staff will first check by phone or video that you are the owner, then post you a ballot. On video, show your ID card and title deed.',
        ),
        bilingual(
          `您填好，在${signedPart.zh}上签名，寄回${place.zh}。${end.zh} 前寄到才算。`,
          `Fill it in, sign ${signedPart.en} and post it to ${place.en}. It must arrive by ${end.en}.`,
        ),
      ];
    case 'proxy':
      return [
        bilingual(
          '工作人员打电话核对，把空白委托书发给您。',
          'Staff will call to confirm, then send you a proxy form.',
        ),
        bilingual(
          '您填好、签名，交给或寄给一位满 18 周岁的亲友。',
          'Fill it in, sign it, and give or post it to an adult you trust.',
        ),
        bilingual(
          `亲友带着委托书和自己的身份证，${end.zh} 前到${place.zh}，替您投纸质选票。`,
          `Your proxy takes the form and their ID card to ${place.en} by ${end.en}, and votes for you on paper.`,
        ),
      ];
  }
}

export const OFFICE = bilingual('工作人员那里', 'the staff');
