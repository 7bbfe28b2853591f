import { said, type Said } from '../audit/said.ts';

export const W = {
  back: said('返回', 'Back'),
  vote: said('去投票', 'Vote'),
  checkBallot: said('查我的票', 'My ballot'),
  changePhone: said('换手机号', 'New number'),
  register: said('业主登记', 'Register as an owner'),
  all: said('全部', 'All'),
  unknownEstate: said('没有找到这个小区', 'Community not found'),
  unknownEstateHint: said(
    '可能网址不完整。请重新扫描楼道里的二维码，或者到首页找您的小区。',
    'The address may be incomplete. Scan the code in your stairwell again, or look for your community on the front page.',
  ),
  toFrontPage: said('去首页找小区', 'Find your community'),
  unknownScreen: said('这里没有内容', 'There is nothing here'),
  backToEstate: said('返回小区首页', 'Back to the community'),
  untranslatedNote: said('公告的内容是中文原文。', 'Notices are shown in the original Chinese.'),
} satisfies Record<string, Said>;
