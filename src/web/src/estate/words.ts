import { said, type Said } from '../audit/said.ts';
import type { Tab } from './registry.ts';

export const TAB_NAMES: Readonly<Record<Tab, Said>> = {
  '': said('小区', 'Estate'),
  votes: said('表决', 'Votes'),
  board: said('公告', 'Notices'),
  issues: said('议事', 'Issues'),
};

export const W = {
  back: said('返回', 'Back'),
  tabsLabel: said('小区的各个栏目', 'Parts of the estate’s page'),
  all: said('全部', 'All'),
  unknownEstate: said('没有找到这个小区', 'There is no such estate'),
  unknownEstateHint: said(
    '可能网址不完整。请重新扫描楼道里的二维码，或者到首页找您的小区。',
    'The address may be incomplete. Scan the code in your stair again, or look for your estate on the front page.',
  ),
  toFrontPage: said('去首页找小区', 'To the front page'),
  unknownScreen: said('这里没有内容', 'There is nothing here'),
  backToEstate: said('返回小区首页', 'Back to the estate'),
  loadFailed: said('这一部分没有打开，可能是网络断了。', 'This part did not load; the connection may be down.'),
  reload: said('重新打开', 'Load it again'),
  untranslatedNote: said('公告的内容是中文原文。', 'What the staff and the owners wrote is shown in the Chinese original.'),
} satisfies Record<string, Said>;
