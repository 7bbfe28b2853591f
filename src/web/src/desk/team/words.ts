import { said, type Said } from '../../audit/said.ts';
import type { Member, Side } from './team.ts';

export const SIDES: Readonly<Record<Side, Said>> = {
  office: said('街道/居委会', 'Local office'),
  owners: said('业主', 'Owners'),
};

export const STATES: Readonly<Record<Member['state'], Said>> = {
  invited: said('还没加入', 'Not joined yet'),
  joined: said('已加入', 'Joined'),
  left: said('已经退出', 'Has left'),
};

export const T = {
  heading: said('本次分工', 'Team'),
  question: said('这一次，由哪三个人来办？', 'Which three people will run this poll?'),
  named: said('这一次由这三个人来办', 'These three people run this poll'),
  who: said(
    '既要有街道或居委会的人，也要有业主。想参选的人不能担任。',
    'Include both an owner and someone from the subdistrict office or residents’ committee. Candidates cannot serve.',
  ),
  noCompany: said(
    '小区如果有物业，物业人员也不能担任。',
    'If you have a property company, its staff cannot serve either.',
  ),
  noTeam: said('这次表决没有用三人分工。', 'No team of three has been named for this poll.'),
  from: said('来自', 'From'),
  hasAccount: said('已有账号，不用再邀请', 'Has an account and needs no invitation'),
  getsInvitation: said('定下以后，请对方加入', 'You will invite them next'),
  oneSide: said(
    '三个人都来自同一方，难以互相监督。建议换一位。',
    'All three people represent the same group. Consider replacing one of them, so that they keep each other in check.',
  ),
  published: said(
    '三人的姓名和分工会写进会议公告。其他成员不用开账号。',
    'The meeting notice will list their names and roles. Other members need no account.',
  ),
  correctNotice: said(
    '会议公告如果已经写好，里面的名单不会跟着变。请修改草稿；已经打印的，请贴更正公告。',
    'A meeting notice that is already written will not change. Edit its draft, or post a correction if it has been printed.',
  ),
  keepsAccount: said(
    '换下的人不再计票，也不再保管钥匙，账号还在。他要参选的，请到“人员与分工”撤销身份。',
    'Someone you replace stops being a teller and trustee, but keeps their account. If they want to stand, remove their roles under Staff and settings.',
  ),
  discardKeys: said('已经做好的钥匙作废，大家重新做', 'Discard the keys that were already made'),
  confirm: said('就定这三个人', 'Confirm the team'),
  change: said('换人或改分工', 'Change the team'),
  next: said('去看下一步', 'Go to the next step'),
  more: said('再加计票人或上门的人', 'Add tellers or canvassers'),

  showInvitation: said('出示新的邀请', 'Show a new invitation'),
  copyInvitation: said('复制邀请，发给本人', 'Copy the invitation'),
  joinHere: said('请本人在这台电脑上加入', 'Let them join on this computer'),
  signsOut: said(
    '对方加入时，您的账号会退出。之后请重新登录。',
    'You will be signed out when they join. Sign in again afterwards.',
  ),

  teamRisk: said(
    '三人中如有两人串通，就可能冒充没参加的业主投票，也能解开单张选票，看到选了谁。',
    'If two of the three team members collude, they could vote for absent owners and decrypt individual ballots.',
  ),
  teamAdvice: said(
    '想让选票更保密，可以请这三人以外的人（比如律师）保管钥匙。',
    'For better secrecy, ask people outside the team, such as a lawyer, to keep the keys.',
  ),
  votingRisk: said(
    '三人中如有两人串通，就可能冒充没参加的业主投票。',
    'If two of the three team members collude, they could vote for absent owners.',
  ),
  othersAdvice: said(
    '钥匙另请别人保管。业主超过 100 位的小区，建议这样做。',
    'Other people keep the keys. This is recommended for more than 100 voters.',
  ),
  soleKeyRisk: said(
    '这次可以用手机投票，钥匙却只由一个人保管：他自己就能解开每一张选票。请改分工。',
    'Owners can vote by phone, but one person holds the only key and could decrypt every ballot. Please change the team.',
  ),
  useOthers: said('另请人保管钥匙', 'Use outside trustees'),
  useTeam: said('由这三人保管钥匙', 'Let all three keep keys'),
  nameOthers: said('去指定钥匙保管人', 'Name the trustees'),

  myKey: said('我的钥匙', 'My key'),
  askToSignIn: said(
    '请这几位各自登录工作台，照“今天”的提示做：',
    'Ask these people to sign in and follow the task under Today: ',
  ),
  noKey: said('按这次的分工，您不保管钥匙。', 'You are not one of the key holders on this poll’s team.'),
  openingKey: said('正在打开您的钥匙页面……', 'Opening your trustee page…'),
} satisfies Record<string, Said>;

export const labelColleague = (number: number): Said =>
  said(`第 ${number} 位同事的姓名`, `Name of colleague ${number}`);

export const askToScan = (name: string): Said =>
  said(`请${name}用手机相机扫码加入`, `Ask ${name} to scan this with their phone’s camera`);
