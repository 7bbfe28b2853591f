/** Messages to send with invitation and password reset links. */
import { hasPublicAddress } from '../../base/service.ts';
import { bilingualIf } from '../../i18n/conditional.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import type { Grant } from '../screen.ts';
import { ROLES } from '../words.ts';

const WHERE_TO_OPEN = bilingualIf(
  hasPublicAddress,
  bilingual('用手机或电脑的浏览器', 'in a browser'),
  bilingual('到运行业票的那台电脑上', 'on the computer that runs Yepiao'),
);

const greeting = (name: string): Bilingual =>
  name ? bilingual(`${name}，您好！`, `Hello ${name}!`) : bilingual('您好！', 'Hello!');

const describeRequest = (communityName: string, role: Grant | Bilingual): Bilingual => {
  if (role === 'property_company')
    return bilingual(
      `请您代表物业，查看和答复“${communityName}”业主提的问题。`,
      `Please answer issues raised by owners at “${communityName}” on behalf of the property company.`,
    );
  const { zh, en } = typeof role === 'string' ? ROLES[role] : role;
  return bilingual(
    `请您加入“${communityName}”的业主大会工作，身份是：${zh}。`,
    `You are invited to help run the owners’ assembly at “${communityName}” as ${en}.`,
  );
};

/** `role` can also be a title, such as an office on the committee. */
export const invitationWords = (
  communityName: string,
  role: Grant | Bilingual,
  link: string,
  name: string,
): Bilingual =>
  bilingual(
    `${greeting(name).zh}${describeRequest(communityName, role).zh}\n请${WHERE_TO_OPEN.zh}打开下面的链接，设一个登录名和密码：\n${link}\n链接只能用一次，请不要转发。`,
    `${greeting(name).en} ${describeRequest(communityName, role).en}\nOpen this link ${WHERE_TO_OPEN.en} and choose a login and a password:\n${link}\nThe link works only once. Please do not share it.`,
  );

export const resetWords = (login: string, link: string): Bilingual =>
  bilingual(
    `您好！请打开下面的链接，设一个新密码。您的登录名是 ${login}。\n${link}\n链接一天内有效，只能用一次，请不要转发。`,
    `Hello! Open this link and set a new password. Your login is ${login}.\n${link}\nThe link works only once and expires in a day. Please do not share it.`,
  );
