import { bilingual, type Bilingual } from '../../i18n/text.ts';
import type { Member, Side } from './team.ts';

export const SIDES: Readonly<Record<Side, Bilingual>> = {
  office: bilingual('街道/居委会', 'Local office'),
  owners: bilingual('业主', 'Owners'),
};

export const STATES: Readonly<Record<Member['state'], Bilingual>> = {
  invited: bilingual('还没加入', 'Not joined yet'),
  joined: bilingual('已加入', 'Joined'),
  left: bilingual('已经退出', 'Has left'),
};

export const TEXTS = {
  heading: bilingual('本次分工', 'Team'),
  question: bilingual('这一次，由哪三个人来办？', 'Which three people will run this poll?'),
  named: bilingual('这一次由这三个人来办', 'These three people run this poll'),
  who: bilingual(
    '既要有街道或居委会的人，也要有业主。想参选的人不能担任。',
    'Include both an owner and someone from the subdistrict office or residents’ committee. Candidates cannot serve.',
  ),
  noCompany: bilingual(
    '小区如果有物业，物业人员也不能担任。',
    'If you have a property company, its staff cannot serve either.',
  ),
  noTeam: bilingual('这次表决没有用三人分工。', 'No team of three has been named for this poll.'),
  from: bilingual('来自', 'From'),
  hasAccount: bilingual('已有账号，不用再邀请', 'Has an account and needs no invitation'),
  getsInvitation: bilingual('定下以后，请对方加入', 'You will invite them next'),
  oneSide: bilingual(
    '三个人都来自同一方，难以互相监督。建议换一位。',
    'All three people represent the same group. Consider replacing one of them, so that they keep each other in check.',
  ),
  published: bilingual(
    '三人的姓名和分工会写进会议公告。其他成员不用开账号。',
    'The meeting notice will list their names and roles. Other members need no account.',
  ),
  correctNotice: bilingual(
    '会议公告如果已经写好，里面的名单不会跟着变。请修改草稿；已经打印的，请贴更正公告。',
    'A meeting notice that is already written will not change. Edit its draft, or post a correction if it has been printed.',
  ),
  keepsAccount: bilingual(
    '换下的人不再计票，也不再保管钥匙，账号还在。他要参选的，请到“人员与分工”撤销身份。',
    'Someone you replace stops being a teller and trustee, but keeps their account. If they want to stand, remove their roles under Staff and settings.',
  ),
  discardKeys: bilingual('已经做好的钥匙作废，大家重新做', 'Discard the keys that were already made'),
  confirm: bilingual('就定这三个人', 'Confirm the team'),
  change: bilingual('换人或改分工', 'Change the team'),
  more: bilingual('再加计票人或上门的人', 'Add tellers or canvassers'),

  showInvitation: bilingual('出示新的邀请', 'Show a new invitation'),
  copyInvitation: bilingual('复制邀请，发给本人', 'Copy the invitation'),
  joinHere: bilingual('请本人在这台电脑上加入', 'Let them join on this computer'),
  signsOut: bilingual(
    '对方加入时，您的账号会退出。之后请重新登录。',
    'You will be signed out when they join. Sign in again afterwards.',
  ),

  teamRisk: bilingual(
    '三人中如有两人串通，就可能冒充没参加的业主投票，也能解开单张选票，看到选了谁。',
    'If two of the three team members collude, they could vote for absent owners and decrypt individual ballots.',
  ),
  teamAdvice: bilingual(
    '想让选票更保密，可以请这三人以外的人（比如律师）保管钥匙。',
    'For better secrecy, ask people outside the team, such as a lawyer, to keep the keys.',
  ),
  votingRisk: bilingual(
    '三人中如有两人串通，就可能冒充没参加的业主投票。',
    'If two of the three team members collude, they could vote for absent owners.',
  ),
  othersAdvice: bilingual(
    '钥匙另请别人保管。业主超过 100 位的小区，建议这样做。',
    'Other people keep the keys. This is recommended for more than 100 voters.',
  ),
  soleKeyRisk: bilingual(
    '这次可以用手机投票，钥匙却只由一个人保管：他自己就能解开每一张选票。请改分工。',
    'Owners can vote by phone, but one person holds the only key and could decrypt every ballot. Please change the team.',
  ),
  useOthers: bilingual('另请人保管钥匙', 'Use outside trustees'),
  useTeam: bilingual('由这三人保管钥匙', 'Let all three keep keys'),

  myKey: bilingual('我的钥匙', 'My key'),
  askToSignIn: bilingual(
    '请这几位各自登录工作台，照“今天”的提示做：',
    'Ask these people to sign in and follow the task under Today: ',
  ),
  noKey: bilingual('按这次的分工，您不保管钥匙。', 'You are not one of the key holders on this poll’s team.'),
  openingKey: bilingual('正在打开您的钥匙页面……', 'Opening your trustee page…'),
} satisfies Record<string, Bilingual>;

export const labelColleague = (number: number): Bilingual =>
  bilingual(`第 ${number} 位同事的姓名`, `Name of colleague ${number}`);

export const askToScan = (name: string): Bilingual =>
  bilingual(`请${name}用手机相机扫码加入`, `Ask ${name} to scan this with their phone’s camera`);
