import { bilingual, type Bilingual } from '../i18n/text.ts';

export const PAGE_TEXTS = {
  back: bilingual('返回', 'Back'),
  vote: bilingual('去投票', 'Vote'),
  checkBallot: bilingual('查我的票', 'My ballot'),
  changePhone: bilingual('换手机号', 'New number'),
  register: bilingual('业主登记', 'Register as an owner'),
  all: bilingual('全部', 'All'),
  unknownCommunity: bilingual('没有找到这个小区', 'Community not found'),
  unknownCommunityHint: bilingual(
    '可能网址不完整。请重新扫描楼道里的二维码，或者到首页找您的小区。',
    'The address may be incomplete. Scan the code in your stairwell again, or look for your community on the front page.',
  ),
  toFrontPage: bilingual('去首页找小区', 'Find your community'),
  unknownScreen: bilingual('这里没有内容', 'There is nothing here'),
  backToCommunity: bilingual('返回小区首页', 'Back to the community'),
  untranslatedNote: bilingual('公告的内容是中文原文。', 'Notices are shown in the original Chinese.'),
} satisfies Record<string, Bilingual>;
