/**
 * Rejects weak new passwords, and detects weak ones at sign-in. The server accepts them so that API clients keep
 * working.
 */
import { ref } from 'vue';
import { offline, Refused } from '../../base/api.ts';
import { forget, remember, remembered } from '../../base/memory.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import { session } from '../session.ts';
import type { Known } from './strength.ts';

/** Shorter passwords are left to the server, which rejects them with its own message. */
const MIN_LENGTH = 10;
const KEY = 'yepiao.desk.weak-password';
const WEAK = bilingual('这个密码太容易被猜到', 'This password is too easy to guess');
const ADVICE = bilingual(
  '请不要用手机号、生日、姓名、小区名和常用词的拼音、连续的数字或常见的密码。最好写一句只有自己知道的话。',
  'Avoid phone numbers, birthdays, names, common pinyin words, sequences and common passwords. A sentence that only you know is best.',
);

/** The id of the account that signed in here with a weak password. */
export const weakAccount = ref(remembered(KEY));

async function isWeak(password: string, known: Known): Promise<boolean> {
  const strength = await import('./strength.ts').catch(() => Promise.reject(offline()));
  return strength.isWeak(password, known);
}

/** Throws a field error in the server's format if the password is weak. */
export async function rejectWeakPassword(password: string, known: Known): Promise<void> {
  if ([...password].length >= MIN_LENGTH && (await isWeak(password, known))) {
    throw new Refused('weak_password', t(WEAK), 422, 0, '', [{ pointer: '/password', detail: t(ADVICE) }]);
  }
}

export function forgetWeakPassword(): void {
  weakAccount.value = undefined;
  forget(KEY);
}

/** Checks the strength of the password that the user just signed in with. */
export async function flagWeakPassword(password: string): Promise<void> {
  forgetWeakPassword();

  const { id = '', login = '' } = session.me ?? {};
  try {
    const { name, phone = '' } = await api.GET('/api/v1/me/profile');
    if (!(await isWeak(password, { login, name, phone }))) return;
  } catch {
    // Do not interrupt the user. The check runs again at the next sign-in.
    return;
  }

  weakAccount.value = id;
  remember(KEY, id);
}
