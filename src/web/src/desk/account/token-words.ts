/** Labels for an API token's access level and lifetime. */
import { said } from '../../audit/said.ts';

export const TOKEN_WORDS = {
  readOnly: said('只能查看', 'Read-only'),
  full: said('全部权限', 'Full access'),
  signInOnly: said('全部权限（旧版令牌，只能代替密码登录）', 'Full access (older token, works only as a password)'),
  month: said('30 天', '30 days'),
  year: said('一年', 'One year'),
  unlimited: said('长期有效', 'Never expires'),
};
