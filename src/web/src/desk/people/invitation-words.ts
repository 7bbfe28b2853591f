/** The messages that go with one-time links. */
import { said, type Said } from '../../audit/said.ts';
import { saidIf } from '../../base/said-if.ts';
import { hasPublicAddress } from '../../base/service.ts';
import type { Grant } from '../screen.ts';
import { ROLES } from '../words.ts';

const WHERE = saidIf(
  hasPublicAddress,
  said('用手机或电脑的浏览器', 'in a browser'),
  said('到运行业票的那台电脑上', 'on the computer that runs Yepiao'),
);

const greeting = (name: string): Said => (name ? said(`${name}，您好！`, `Hello ${name}!`) : said('您好！', 'Hello!'));

const describeRequest = (place: string, role: Grant | Said): Said => {
  if (role === 'property_company')
    return said(
      `请您代表物业，查看和答复“${place}”业主提的问题。`,
      `Please read and answer the issues of “${place}” for the property company.`,
    );
  const { zh, en } = typeof role === 'string' ? ROLES[role] : role;
  return said(
    `请您加入“${place}”的业主大会工作，身份是：${zh}。`,
    `Please join the work for the owners’ assembly of “${place}” as ${en}.`,
  );
};

/** `role` can also be a title, such as an office on the committee. */
export const invitationWords = (place: string, role: Grant | Said, link: string, name: string): Said =>
  said(
    `${greeting(name).zh}${describeRequest(place, role).zh}\n请${WHERE.zh}打开下面的链接，设一个登录名和密码：\n${link}\n链接只能用一次，请不要转发。`,
    `${greeting(name).en} ${describeRequest(place, role).en}\nOpen this link ${WHERE.en} and choose a login and a password:\n${link}\nIt works once. Please do not pass it on.`,
  );

export const resetWords = (login: string, link: string): Said =>
  said(
    `您好！请打开下面的链接，设一个新密码。您的登录名是 ${login}。\n${link}\n链接一天内有效，只能用一次，请不要转发。`,
    `Hello! Open this link and set a new password. Your login is ${login}.\n${link}\nIt works once, within a day. Please do not pass it on.`,
  );
