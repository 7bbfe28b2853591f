/** Labels for an API token's access level and lifetime. */
import { bilingual } from '../../i18n/text.ts';

export const TOKEN_WORDS = {
  readOnly: bilingual('只能查看', 'Read-only'),
  roll: bilingual('同步名册', 'Roll sync'),
  events: bilingual('读取事件', 'Events'),
  rollAndEvents: bilingual('名册和事件', 'Roll and events'),
  full: bilingual('全部权限', 'Full access'),
  signInOnly: bilingual(
    '全部权限（旧版令牌，只能代替密码登录）',
    'Full access (older token, works only as a password)',
  ),
  month: bilingual('30 天', '30 days'),
  year: bilingual('一年', 'One year'),
  unlimited: bilingual('长期有效', 'Never expires'),
};
