/**
 * Whether an answer is told by SMS. That depends on the templates that the operator has registered, so a page must ask
 * before it promises one.
 */
import { service } from './service.ts';

export function isToldBySms(subject: 'claim' | 'nomination' | 'objection' | 'issue' | 'request'): boolean {
  return (
    (subject === 'issue' || subject === 'request' ? service.sms?.tells_replies : service.sms?.tells_decisions) === true
  );
}
