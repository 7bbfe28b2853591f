import type { Role } from '../desk/screen.ts';
import { bilingual, type Bilingual } from '../i18n/text.ts';
import type { Candidacy } from './tour.ts';

export const TEXTS = {
  demo: bilingual('演示', 'Demo'),
  noVoteCounts: bilingual('投票不算数', 'Votes do not count'),
  welcome: bilingual(
    '人都是虚构的，投票不算数。下面两部分，先试哪个都行。',
    'Everyone here is fictional. Start with either part of the tour.',
  ),
  welcomeBack: bilingual('人都是虚构的，投票不算数。', 'Everyone here is fictional, and votes do not count.'),
  clock: bilingual('演示里现在是', 'Demo date:'),
  nothingSecret: bilingual(
    '演示里的人都是虚构的，所有钥匙都在一个程序里，没有秘密。',
    'Everyone in the demo is fictional. One program holds all the keys, so nothing is secret.',
  ),
  roles: bilingual('换角色', 'Roles'),
  front: bilingual('回首页', 'Home page'),
  restart: bilingual('重新开始演示', 'Start over'),
  toOwner: bilingual('当业主投票', 'Vote as an owner'),
  toChair: bilingual('当组长计票', 'Count as the chair'),
  toAuditor: bilingual('当核对人验结果', 'Verify the result'),
  close: bilingual('跳到投票截止', 'Close voting'),
  count: bilingual('请大家开票计票', 'Count the votes'),
  nextVote: bilingual('接着试：投票', 'Next: the vote'),
  nextCandidacy: bilingual('接着试：参选', 'Next: run for a seat'),
  nextApi: bilingual('接着试：接口', 'Next: the REST API'),
  dismiss: bilingual('知道了', 'Dismiss'),
  sampleResume: bilingual('在小区住了八年，常参加志愿活动。', 'I have lived here for eight years and often volunteer.'),
  samplePlans: bilingual('修好屋顶，每季度公布账目。', 'Fix the roof, and publish the accounts every quarter.'),
  opening: bilingual('正在打开……', 'Opening…'),
  preparing: bilingual('演示正在准备，请稍等……', 'Setting up the demo. This can take a minute…'),
  closing: bilingual('正在跳到投票截止的那一天……', 'Skipping ahead to the close of voting…'),
  counting: bilingual(
    '计票人清点纸质选票，保管人用钥匙开票，组长答复剩下的异议并公布结果，请稍等……',
    'The tellers are counting the paper ballots and the trustees are decrypting the totals. Then the chair answers the remaining objections and publishes the result. This can take a minute…',
  ),
  restarting: bilingual('正在重新准备小区和表决，请稍等……', 'Resetting the demo…'),
  owner: bilingual('业主', 'owner'),
  ownerVotes: bilingual('拿一张投票通知单，投一票', 'get a voting slip and cast a ballot'),
  ownerReads: bilingual('投票已结束，看公开页', 'voting has closed: see the public page'),
  home: bilingual('我家', 'My Home'),
  homeShows: bilingual('看一位业主的房屋、待办和回执', 'see an owner’s flats, tasks and receipts'),
  auditor: bilingual('核对人', 'independent verifier'),
  auditorChecks: bilingual('不用登录，重算一遍结果', 'recount the votes, no account needed'),
  auditorCountsFirst: bilingual('先替您结束投票、计票，再核对', 'close voting, count, then verify the result'),
  sms: bilingual('演示短信：验证码', 'Demo SMS: code'),
  fill: bilingual('帮我填上', 'Fill it in'),
} satisfies Record<string, Bilingual>;

/** The button that leads to each step before the vote. */
export const CANDIDACY_ACTIONS: Readonly<Record<Candidacy['step'], Bilingual>> = {
  register: bilingual('从登记开始', 'Start by registering'),
  approve: bilingual('去报名参选', 'Nominate yourself'),
  nominate: bilingual('去报名参选', 'Nominate yourself'),
  review: bilingual('当主任审查报名', 'Review as the director'),
  publish: bilingual('去公布名单', 'Publish the list'),
  done: bilingual('看公布的名单', 'See the public list'),
};

/** The hint that the bar shows on each step's screen. */
export const CANDIDACY_HINTS: Readonly<Record<Candidacy['step'], Bilingual>> = {
  register: bilingual('填个名字就行，别的已经替您填好。', 'Just enter a name. We have filled in the rest.'),
  approve: bilingual(
    '演示里不用传照片。点“去报名参选”，工作人员就会通过您的登记。',
    'You do not need photos in the demo. Staff will approve your registration when you continue.',
  ),
  nominate: bilingual(
    '您已经在名册上了。验证码会显示在这里，报名表也填好了示例。',
    'You are on the roll. Your SMS code will appear up here, and the form has sample answers.',
  ),
  review: bilingual(
    '每份报名要两个人审查。副主任审一次，请您替主任点“通过”。您刚登记了手机号，所以会有一条提醒。',
    'Each nomination needs two reviews. The deputy does the first review, and you do the second as the director. The phone warning appears because you have only just registered.',
  ),
  publish: bilingual(
    '核对名单，然后公布。演示里不用等报名截止，看到提醒，打个勾就行。',
    'Check the list and publish it. You can accept the warning that nominations are still open.',
  ),
  done: bilingual(
    '候选人公布了，业主都能看到。这一部分到此完成。',
    'Every owner can now see the candidates. You have finished this part of the tour.',
  ),
};

/** A suggested activity for each role. */
export const TRY: Readonly<Record<Role, Bilingual>> = {
  operator: bilingual('新建小区或街道，邀请人员', 'add a community or subdistrict office and invite staff'),
  chair: bilingual('看表决进行到哪一步，下一步是什么', 'follow the poll and see the next step'),
  member: bilingual('看名册，处理异议和登记', 'review the roll, objections and registrations'),
  supervisor: bilingual('看辖区哪个小区要帮忙', 'see the subdistrict’s overview'),
  teller: bilingual('登记和清点纸质选票', 'collect and count paper ballots'),
  canvasser: bilingual('上门送通知单，提醒投票', 'deliver slips and remind owners'),
  auditor: bilingual('看谁做过什么', 'read the audit log'),
};
