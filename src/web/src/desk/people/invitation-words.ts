/** The messages that go with one-time links. */
import { said, type Said } from '../../audit/said.ts';
import type { Grant } from '../screen.ts';
import { ROLES } from '../words.ts';

const greeting = (name: string): Said => (name ? said(`${name}，您好！`, `Hello ${name}!`) : said('您好！', 'Hello!'));

export const invitationWords = (place: string, role: Grant, link: string, name: string): Said =>
  said(
    `${greeting(name).zh}请您加入“${place}”的业主大会工作，身份是：${ROLES[role].zh}。\n请用手机或电脑的浏览器打开下面的链接，设一个登录名和密码：\n${link}\n链接只能用一次，请不要转发。`,
    `${greeting(name).en} Please join the work for the owners’ assembly of “${place}” as ${ROLES[role].en}.\nOpen this link in a browser and choose a login and a password:\n${link}\nIt works once. Please do not pass it on.`,
  );

export const resetWords = (login: string, link: string): Said =>
  said(
    `您好！请打开下面的链接，设一个新密码。您的登录名是 ${login}。\n${link}\n链接一天内有效，只能用一次，请不要转发。`,
    `Hello! Open this link and set a new password. Your login is ${login}.\n${link}\nIt works once, within a day. Please do not pass it on.`,
  );
