import { said, type Said } from '../audit/said.ts';
import type { Role } from '../desk/screen.ts';

export const T = {
  demo: said('演示', 'Demo'),
  noVoteCounts: said('投票不算数', 'Votes do not count'),
  clock: said('演示里现在是', 'Demo date:'),
  nothingSecret: said(
    '演示里的人都是虚构的，所有钥匙都在一个程序里，没有秘密。',
    'Everyone in the demo is fictional. One program holds all the keys, so nothing is secret.',
  ),
  roles: said('换角色', 'Roles'),
  front: said('回首页', 'Home page'),
  restart: said('重新开始演示', 'Start over'),
  toOwner: said('当业主投票', 'Vote as an owner'),
  toChair: said('当组长计票', 'Count as the chair'),
  toAuditor: said('当核对人验结果', 'Verify the result'),
  close: said('跳到投票截止', 'Close voting'),
  count: said('请大家开票计票', 'Count the votes'),
  opening: said('正在打开……', 'Opening…'),
  preparing: said('演示正在准备，请稍等……', 'Setting up the demo. This can take a minute…'),
  closing: said('正在跳到投票截止的那一天……', 'Skipping ahead to the close of voting…'),
  counting: said(
    '计票人清点纸质选票，受托人用钥匙开票，组长答复剩下的异议并公布结果，请稍等……',
    'The tellers are counting the paper ballots and the trustees are decrypting the totals. Then the chair answers the remaining objections and publishes the result. This can take a minute…',
  ),
  restarting: said('正在重新准备小区和表决，请稍等……', 'Resetting the demo…'),
  owner: said('业主', 'owner'),
  ownerVotes: said('拿一张投票通知单，投一票', 'get a voting slip and cast a ballot'),
  ownerReads: said('投票已结束，看公开页', 'voting has closed: see the public page'),
  home: said('我家', 'my home'),
  homeShows: said('看一位业主的房屋、待办和回执', 'see an owner’s flats, tasks and receipts'),
  auditor: said('核对人', 'independent verifier'),
  auditorChecks: said('不用登录，重算一遍结果', 'recount the votes, no account needed'),
  auditorCountsFirst: said('先替您结束投票、计票，再核对', 'close voting, count, then verify the result'),
  sms: said('演示短信：验证码', 'Demo SMS: code'),
  fill: said('帮我填上', 'Fill it in'),
} satisfies Record<string, Said>;

/** What to try, by role. */
export const TRY: Readonly<Record<Role, Said>> = {
  operator: said('新建小区或街道，邀请人员', 'add an estate or street office and invite staff'),
  chair: said('看表决进行到哪一步，下一步是什么', 'follow the vote and see the next step'),
  member: said('看名册，处理异议和登记', 'review the roll, objections and claims'),
  supervisor: said('看辖区哪个小区要帮忙', 'see which estate needs help'),
  teller: said('登记和清点纸质选票', 'collect and count paper ballots'),
  canvasser: said('上门送通知单，提醒投票', 'deliver slips and remind owners'),
  auditor: said('看谁做过什么', 'read the audit log'),
};
