/**
 * Estimates password strength with zxcvbn, its list of leaked passwords, and patterns common in China. The list is
 * large, so `weak-password.ts` loads this module on demand.
 */
import { ZxcvbnFactory } from '@zxcvbn-ts/core';
import { adjacencyGraphs, dictionary } from '@zxcvbn-ts/language-common';

/** Personal details that an attacker is likely to know. */
export interface Known {
  readonly login: string;
  readonly name: string;
  readonly phone: string;
}

/** For comparison, zxcvbn rates ten random characters at 1e10 guesses. */
const MIN_GUESSES = 1e9;
/** Only this many characters are checked. That is enough to judge, and zxcvbn is slow on long input. */
const MAX_CHECKED_LENGTH = 40;
/** Numbers that sound like words, and words that the library's list lacks or ranks low. */
const CHINESE_WORDS = [
  '5201314 1314520 7758521 7758258 5211314 1314 520 521 168 518 888 666 147258369 159357 woaini aini iloveyou mima nihao',
  'yepiao yezhu yeweihui yezhudahui wuye xiaoqu shequ jiedao juweihui toupiao guanliyuan',
  '一二三四五六七八九十 零一二三四五六七八九 一二三四五六 我爱你 一生一世 密码 我的密码 中华人民共和国 中国 恭喜发财 万事如意 身体健康',
  '业票 业主 业委会 业主大会 业主委员会 物业 小区 社区 街道 居委会 投票 管理员 好好学习 天天向上 床前明月光 疑是地上霜',
].flatMap((line) => line.split(' '));
const SYLLABLE =
  '(?:[zcs]h|[bpmfdtnlgkhjqxrzcsyw])?(?:[iu]?(?:ang|eng|ong|ai|ao|an|ei|en|er|ou|a|e|o)|ing|in|un|ui|iu|ve|i|u|v)';
/** A name in pinyin, such as `wangxiaoming`. */
const PINYIN_NAME = new RegExp(`^(?:${SYLLABLE}){1,3}$`);
/** Matches a mobile number or an ID number. Both are long, but neither is secret. */
const PERSONAL_NUMBER = /\d{17}[\dx]|1[3-9]\d{9}/g;

const zxcvbn = new ZxcvbnFactory({
  dictionary: { passwords: dictionary['passwords-common'], chinese: CHINESE_WORDS },
  graphs: { qwerty: adjacencyGraphs.qwerty, keypad: adjacencyGraphs.keypad },
});

export function isWeak(typed: string, { login, name, phone }: Known): boolean {
  // Chinese input methods can produce full-width letters and digits.
  const password = typed.normalize('NFKC').slice(0, MAX_CHECKED_LENGTH);
  const lower = password.toLowerCase();

  const phoneEnd = phone.replace(/\D/g, '').slice(-8);
  if (/^[\d\s.-]+$/.test(lower) || (phoneEnd.length === 8 && lower.replace(/[\s-]/g, '').includes(phoneEnd)))
    return true;

  const words = lower.match(/[a-z]+/g) ?? [];
  // More than two words are treated as a passphrase rather than a name.
  const names = words.length <= 2 ? words.filter((word) => PINYIN_NAME.test(word)) : [];
  const personalWords = [
    login,
    name,
    phoneEnd.slice(-6),
    phoneEnd.slice(-4),
    ...names,
    ...(lower.match(PERSONAL_NUMBER) ?? []),
  ];
  return zxcvbn.check(password, personalWords.filter(Boolean)).guesses < MIN_GUESSES;
}
