/**
 * Whether owners are notified of a reply by SMS. This depends on the templates that the operator has registered, so a
 * page must check before promising a message.
 */
import { service } from './service.ts';

export function isNotifiedBySms(subject: 'claim' | 'nomination' | 'objection' | 'issue' | 'request'): boolean {
  return (
    (subject === 'issue' || subject === 'request' ? service.sms?.tells_replies : service.sms?.tells_decisions) === true
  );
}
