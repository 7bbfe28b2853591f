import { withTitles } from '../../base/titles.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import type { Grant } from '../screen.ts';

/** A short description of each role. */
export const JOBS: Readonly<Record<Exclude<Grant, 'operator'>, Bilingual>> = {
  chair: bilingual(
    '主持表决，公布每一步，安排人员。',
    'Runs the poll, publishes each stage and appoints the other staff.',
  ),
  member: bilingual(
    '一起准备：核对名册、审查报名、答复异议。',
    'Checks the roll, reviews nominations and answers objections.',
  ),
  supervisor: bilingual(
    '街道或社区的人，看着每一步是否合规。',
    'Someone from the subdistrict office or residents’ committee who checks that each step follows the rules.',
  ),
  teller: bilingual(
    '管纸质选票：发出、收回、清点，兼监票；至少两人。',
    'Issues, receives and counts paper ballots. At least two are needed.',
  ),
  canvasser: bilingual(
    '网格长、楼栋长或单元长。上门送投票通知单，只看得到自己的楼栋。',
    'Delivers slips door to door and sees only their own buildings.',
  ),
  auditor: bilingual('事后检查，看不到个人信息。', 'Audits the poll afterwards, without access to personal data.'),
  property_company: bilingual(
    '只看得到议事厅里交给物业的问题，并且答复；看不到名册。',
    'Sees and answers only the issues assigned to the property company. Cannot see the roll.',
  ),
};

export const TEXTS = {
  heading: bilingual('人员与分工', 'People'),
  invite: bilingual('邀请人员', 'Invite somebody'),
  unassigned: bilingual('还没有三长负责的楼栋：', 'Buildings without a canvasser: '),
  allAssigned: bilingual('每栋楼都有三长负责。', 'Each building has a canvasser.'),
  property: bilingual(
    '物业公司或投标单位的人，不能做计票人和三长',
    'Works for the property company or a bidder, so cannot be a teller or canvasser',
  ),
  manage: bilingual('电话、密码…', 'Phone, password…'),
  assign: bilingual('分配楼栋', 'Assign buildings'),
  noBuildings: bilingual('还没有分配楼栋，什么也看不到', 'No access until buildings are assigned'),
  barred: bilingual('谁不能做计票人和三长？', 'Who cannot be a teller or canvasser?'),
  barredWhy: withTitles(({ chair, member }) =>
    bilingual(
      `候选人、物业公司和投标单位的人：结果和他们有关，经手选票会让大家不信。系统会拦住。${chair.zh}和${member.zh}要参选，先请${chair.zh}撤销身份。`,
      `Candidates and anyone who works for the property company or a bidder cannot be appointed, because they have a stake in the result. A ${chair.en} or member who wants to stand must give up that role first.`,
    ),
  ),

  invitations: bilingual('发出去、还没有人用的邀请', 'Pending invitations'),
  until: bilingual('有效到', 'expires'),
  withdraw: bilingual('撤回', 'Withdraw'),
  withdrawn: bilingual('邀请已经撤回，那个链接不能用了', 'Invitation withdrawn. The link no longer works'),

  unnamed: bilingual('没有写姓名', 'no name given'),
  noChair: withTitles(({ chair }) =>
    bilingual(
      `这个小区还没有${chair.zh}。请邀请一位；如果就是您自己，不用发邀请。`,
      `This community has no ${chair.en} yet. Invite one, or take the role yourself.`,
    ),
  ),
  secretary: withTitles(({ chair }) =>
    bilingual(
      `替${chair.zh}办每一步的秘书、经办人，也选这个身份。`,
      `Also choose this role for a secretary who acts for the ${chair.en}.`,
    ),
  ),
  iAmChair: withTitles(({ chair }) => bilingual(`我就是${chair.zh}`, `I am the ${chair.en}`)),
  nowChair: withTitles(({ chair }) =>
    bilingual(`您现在是这个小区的${chair.zh}`, `You are now the ${chair.en} of this community`),
  ),

  names: bilingual('邀请谁？', 'Who are you inviting?'),
  namesHint: bilingual(
    '写姓名，一行一位，每人得到一个链接。可以不写。',
    'Optional. Enter one name per line. Each person gets their own link.',
  ),
  next: bilingual('下一位', 'Next person'),
  role: bilingual('邀请来做什么？', 'What will they do?'),
  where: bilingual('负责哪几栋？', 'Which buildings?'),
  whereExample: bilingual('比如 1-3、5', 'such as 1-3, 5'),
  noPropertyStaff: bilingual(
    '物业公司或投标单位的人不能做三长：三长看得到哪一户投了票。',
    'Do not add anyone who works for the property company or a bidder, because canvassers see who has voted.',
  ),
  whereMissing: bilingual('请写上负责的楼栋', 'Enter their buildings'),
  unknownBuildings: bilingual('名册里没有这些楼栋', 'Not on the roll'),
  addCanvassers: bilingual('添加三长', 'Add canvassers'),
  confirmFirst: bilingual('要核验业主的，请同事先确认', 'To check owners, get a colleague’s confirmation first'),
  notJoined: bilingual('还没加入', 'Not joined yet'),
  isProperty: bilingual('是物业公司或投标单位的人', 'They work for the property company or a bidder'),
  make: bilingual('生成邀请链接', 'Create link'),
  linkReady: bilingual('邀请链接', 'Invitation link'),

  alone: bilingual('没有人', 'none'),
  noRoll: bilingual('名册导入以后才能分配楼栋。', 'Buildings can be assigned once the roll is imported.'),
  saved: bilingual('楼栋分配好了', 'Buildings assigned'),
  stale: bilingual(
    '这个人的楼栋刚刚在别处改过。下面标出了现在的分配，您勾选的还在；再保存一次，就以您的为准。',
    'Someone else just changed this assignment. Save again to replace it with your selection.',
  ),
  now: bilingual('现在是：', 'Currently assigned: '),

  login: bilingual('登录名', 'Login'),
  phone: bilingual('手机号', 'Mobile phone'),
  look: bilingual('看手机号（会留下记录）', 'Show the phone number (this is logged)'),
  noPhone: bilingual('没有登记手机号。', 'No phone number on record.'),
  forgot: bilingual('忘记密码了？', 'Forgotten password?'),
  reset: bilingual('生成设新密码的链接', 'Create a password reset link'),
  resetHint: bilingual(
    '旧密码在新密码设好以前还能用。正在办表决的，请另一位同事看着他设密码，再登录确认；否则他和您只算一个人。',
    'The old password works until the new one is set. During a poll, ask another colleague to watch them choose it, and then to sign in and confirm. Otherwise you and they count as one person.',
  ),
  remove: bilingual('撤销身份', 'Remove a role'),
  removeHint: bilingual(
    '马上生效：这个人看不到这个小区的内容了。做过的事都留在记录里。要恢复，请重新邀请。',
    'They will lose access to this community immediately. Their past actions stay in the log. To restore access, invite them again.',
  ),
  stepDown: withTitles(({ chair }) => bilingual(`不再当${chair.zh}`, 'Step down')),
  stepDownHint: bilingual(
    '这是您本人。马上生效，自己不能恢复；没有别的身份的，就不能再进入这个小区的工作台。',
    'This is you. It takes effect immediately and you cannot undo it. Without another role you can no longer open this community’s staff console.',
  ),

  serving: bilingual('计票和上门人员', 'Tellers and canvassers'),
  servingWhy: bilingual(
    '没有指定的计票人和三长，不能发放、收回、清点纸质选票，也看不到哪一户参加了。一位三长都没有指定时，有账号的三长都能送通知单；否则只有指定的人能送。计票人也一样。兼任其他身份的，那个身份能做的事照旧。',
    'Only the tellers and canvassers who are appointed can issue, receive or count paper ballots, or see who has voted. While no canvasser is appointed, any canvasser can deliver slips, and the same applies to tellers. People keep what their other roles allow.',
  ),
  all: bilingual('全部指定', 'Appoint all'),
  few: bilingual(
    '计票要两个人各自确认，请至少指定两名计票人。',
    'Appoint at least two tellers, because two people must confirm the count.',
  ),
  none: bilingual('这个小区还没有这样的人。请先邀请。', 'Nobody has this role yet.'),
  toPeople: bilingual('去邀请人员', 'Invite somebody first'),
  counted: bilingual(
    '已经计票，只有在重新计票期间才能增加计票人。',
    'After the count, you can only add tellers during a recount.',
  ),
  chairNames: withTitles(({ chair }) =>
    bilingual(`由${chair.zh}指定。`, `The ${chair.en} appoints tellers and canvassers.`),
  ),
  otherRoles: bilingual('其他身份…', 'Other roles…'),
  servingRule: bilingual('没有指定的人，这次不能做什么？', 'Which tasks need an appointment?'),
  servingHint: bilingual(
    '打了勾的人，才能在这次表决里经手纸质选票。上一次表决的人可能已经带过来，请核对。',
    'Only the people who are ticked can handle this poll’s paper ballots. Some may have been carried over from the last poll, so check the list.',
  ),
  nobodyJoined: bilingual('还没有人加入', 'Nobody has joined yet'),
  missingRoles: bilingual('还没有工作台账号的', 'Roles still to fill'),
  allRoles: bilingual('办表决要用的身份都有人了。', 'All roles needed for a poll are filled.'),
} satisfies Record<string, Bilingual>;

export const labelCanvasser = (number: number): Bilingual =>
  bilingual(`第 ${number} 位三长的姓名`, `Name of canvasser ${number}`);

export const describeAppointment = (poll: string): Bilingual =>
  bilingual(`加入以后，就是“${poll}”的三长，不用再指定。`, `Joining also appoints them for “${poll}”.`);
