/** Explains how owners will vote, based on the poll's setting and whether the server has SMS and a public address. */
import { hasPublicAddress, hasSms } from '../../base/service.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';

export const METHOD = {
  heading: bilingual('业主怎么投票', 'How owners vote'),
  paperOnly: bilingual('只用纸质选票', 'paper ballots only'),
  toPaper: bilingual('改为只用纸质选票', 'Use paper ballots only'),
  toPhones: bilingual('改为手机、纸质都可以', 'Allow phones as well as paper'),
  toSigned: bilingual('改为记名选票', 'Use signed ballots'),
  toSecret: bilingual('改为不记名选票', 'Use secret ballots'),
  signedExpected: bilingual(
    '当地要求记名投票，不记名的选票可能不被认可。',
    'Local law asks for signed ballots, so secret ones may not be accepted.',
  ),
  wantsSigned: bilingual('议事规则要求记名投票？', 'Do your rules of procedure require signed ballots?'),
  signedHow: bilingual(
    '记名选票只有纸质的。业主直接在票上签名，计票人看得到每户的选择。',
    'Signed ballots exist only on paper. Owners sign the ballot itself, so the tellers see each flat’s choices.',
  ),
  fixed: bilingual('名册公布以后不能再改。', 'You cannot change this after publishing the roll.'),
  chooseFirst: bilingual('先去改投票方式', 'Change the voting method first'),
};

const NO_ADDRESS = bilingual(
  '本系统只有这台电脑能打开，业主的手机打不开。登记、报名和异议都交到工作人员手里；同事轮流在这台电脑上登录。想让业主用手机，请先让系统管理员装到有网址的服务器上。',
  'Only this computer can open the service, and owners’ phones cannot. Owners hand in registrations, nominations and objections on paper, and colleagues take turns signing in here. To use phones, first ask the operator to move the service to a server with a public address.',
);
const PAPER_ONLY = bilingual(
  '这次只用纸质选票：每户送一张，由计票人清点。参加名单和结果一起张贴。',
  'This poll uses paper ballots only. Each home gets one, and tellers count them. The participation list is posted with the result.',
);
const SIGNED = bilingual(
  '这次只用纸质选票，记名投票：每户送一张，业主在票上签名，计票人看得到每户的选择。参加名单和结果一起张贴。',
  'This poll uses signed paper ballots only. Each home gets one and signs it, so the tellers see each flat’s choices. The participation list is posted with the result.',
);
const NO_SMS = bilingual(
  '本系统没有开通短信。用手机投票的业主要先登记，由没印、没送这户通知单的人核对身份证的照片。不认照片的表决（如选聘物业），要见面或视频核对。有人冒名投票时业主收不到提醒，所以参加名单和结果一起张贴。',
  'This service sends no SMS. To vote by phone, each owner registers with a photo of her ID card, which is reviewed by someone who did not print or deliver her slip. Polls that accept no photos, such as those that hire the property company, need a check in person or by video. Owners are not warned if someone votes in their name, so the participation list is posted with the result.',
);

/** Lists the limitations that the chair should know about before publishing. Normally there are none. */
export function explainMethod(isPaperOnly: boolean, isSigned: boolean): Bilingual[] {
  const method = isPaperOnly ? [isSigned ? SIGNED : PAPER_ONLY] : [];

  if (!hasPublicAddress()) return [...method, NO_ADDRESS];
  return isPaperOnly || hasSms() ? method : [NO_SMS];
}
