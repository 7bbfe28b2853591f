/** The signed-in user's second factor. */
import type { Schema } from '../../base/query.ts';
import { bilingual } from '../../i18n/text.ts';
import { api } from '../client.ts';

export const CODE_LABEL = bilingual('短信验证码', 'SMS code');

/** Sends a code to the account's phone, or to the new number if one is given. */
export const requestOwnCode = (phone?: string): Promise<Schema<'StaffCodeSent'>> =>
  api.POST('/api/v1/me/codes', { body: phone === undefined ? {} : { phone } });

export type SecondFactor = 'none' | 'sms' | 'app';

export function findSecondFactor(security: Schema<'AccountSecurity'>): SecondFactor {
  if (security.recovery_codes_left !== undefined) return 'app';
  return security.needs_code ? 'sms' : 'none';
}
