/** Remembers who has signed in on this device, because colleagues often take turns at one laptop. */
import { readFromDevice, saveOnDevice } from '../../base/device-memory.ts';

const KEY = 'yepiao.desk.logins';
const MAX_LOGINS = 4;

/** Lists the logins, starting with the most recent. */
export const listRecentLogins = (): string[] => readFromDevice(KEY)?.split('\n') ?? [];

export function rememberLogin(login: string): void {
  const others = listRecentLogins().filter((other) => other !== login);
  saveOnDevice(KEY, [login, ...others].slice(0, MAX_LOGINS).join('\n'));
}

export const forgetLogins = (): void => void saveOnDevice(KEY, undefined);
