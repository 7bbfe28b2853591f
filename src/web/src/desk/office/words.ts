import type { MessageFailure, MessageState, MessageTopic } from '../../api/enums.ts';
import { hasSms } from '../../base/service.ts';
import { withTitles } from '../../base/titles.ts';
import { bilingualIf } from '../../i18n/conditional.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';

/** Labels for SMS messages, keyed by template. */
export const MESSAGES: Readonly<Record<MessageTopic, Bilingual>> = {
  code: bilingual('验证码', 'Code'),
  trial: bilingual('测试短信', 'Test message'),
  slip_sent: bilingual('通知单编号', 'Slip serial number'),
  slip_voided: bilingual('通知单作废', 'Slip voided'),
  ballot_received: bilingual('收到选票', 'Ballot received'),
  ballot_voided: bilingual('选票作废', 'Ballot voided'),
  paper_received: bilingual('收到纸质选票', 'Paper ballot received'),
  vote_reminder: bilingual('投票提醒', 'Reminder to vote'),
  claim_confirmed: bilingual('业主登记已确认', 'Registration confirmed'),
  claim_rejected: bilingual('业主登记没有通过', 'Registration rejected'),
  nomination_accepted: bilingual('报名通过审查', 'Nomination accepted'),
  nomination_rejected: bilingual('报名没有通过审查', 'Nomination rejected'),
  line_entered: bilingual('已代业主登记', 'Response entered for an owner'),
  objection_answered: bilingual('异议已答复', 'Objection answered'),
  issue_answered: bilingual('问题已答复', 'Issue answered'),
  request_answered: bilingual('申请已答复', 'Request answered'),
  phone_changed: bilingual('手机号已更改', 'Phone number changed'),
};

export const SENT: Readonly<Record<MessageState, Bilingual>> = {
  waiting: bilingual('等着发', 'Waiting'),
  sending: bilingual('正在发', 'Being sent'),
  accepted: bilingual('已经交给短信公司', 'Sent to the provider'),
  delivered: bilingual('送到了', 'Delivered'),
  failed: bilingual('没有送到', 'Failed'),
};

/** Why a message failed, and what to do. */
export const FAILURES: Readonly<Record<MessageFailure, Bilingual>> = {
  refused: bilingual(
    '短信公司不接受。服务器上的短信设置可能有误，系统管理员可以检查。',
    'The provider rejected the message. Ask the operator to check the SMS settings.',
  ),
  undeliverable: bilingual(
    '这个号码送不到：可能停机、换号，或者是固定电话。请联系业主，更正电话。',
    'The number cannot be reached. It may be disconnected or a landline. Ask the owner for their current number.',
  ),
  attempts: bilingual(
    '试了几次都没有发出去。服务器上的短信设置可能有误，系统管理员可以检查。',
    'Sending failed after several attempts. Ask the operator to check the SMS settings.',
  ),
  expired: bilingual(
    '过了时间，不再发。业主需要时会再要一条。',
    'The message expired before it was sent. The owner can request another.',
  ),
};

export const TEXTS = {
  messages: bilingual('短信', 'Messages'),
  smsOutage: bilingual(
    '请马上告诉系统管理员，“系统”页写着原因。这段时间，投票的业主可以由工作人员当面确认，或者用纸质选票；签名可以上门或在纸上签。修好以后，没有过期的短信会自动接着发。',
    'Tell the operator now. The System page shows the cause. In the meantime, staff can check voters’ IDs in person, and owners can vote and sign on paper. Once the problem is fixed, messages that have not expired will be sent.',
  ),
  signatureUnfiled: bilingual(
    '短信签名在有的运营商那里还没有报备好。请告诉系统管理员；报备要 5 到 10 个工作日，赶不上投票的话，请多安排当面确认和纸质选票。',
    'The SMS sender name is not registered with all carriers. Tell the operator. Registration takes 5 to 10 working days. If that is too late, plan for in-person checks and paper ballots.',
  ),
  noNumbers: bilingual(
    '这里只看得到发没发到，看不到号码和内容。验证码不列在这里，免得看出谁在投票。',
    'This page shows whether messages were delivered. It does not show phone numbers or message contents. Verification codes are not listed, because they could reveal who is voting.',
  ),
  lostMessages: bilingual(
    '通知单、投票提醒，以及登记、报名和异议的结果，都不发短信。业主也收不到“已收到您的选票”，有人冒名投票时不容易发现：请提醒业主到公开页核对参加名单。要发这些短信，请运营方改用单位的短信账号。',
    'No messages are sent about slips, reminders, registrations, nominations or objections. Owners also get no confirmation of their ballot, so impersonation is harder to spot. Ask them to check the list of participants on the public page. To send these messages, the operator needs a business SMS account.',
  ),
  sendTest: bilingual('给我自己发一条测试短信', 'Send a test message to my phone'),
  testSent: bilingual(
    '测试短信已经发出。晚上 9 点到早上 8 点会等到早上。',
    'The test message is on its way. Messages sent between 21:00 and 08:00 are held until the morning.',
  ),
  find: bilingual('用途，例如“验证码”', 'Topic, such as “code”'),
  everything: bilingual('全部', 'All'),
  newest: bilingual('新的在前', 'Newest first'),
  oldest: bilingual('旧的在前', 'Oldest first'),
  time: bilingual('时间', 'Time'),
  about: bilingual('内容', 'Topic'),
  state: bilingual('情况', 'Status'),
  noMessage: bilingual('没有这样的短信。', 'No matching messages.'),

  log: bilingual('操作记录', 'Audit log'),
  logNote: bilingual(
    '谁、什么时候、做了什么，都在这里，不能删改。有业主问“谁看过我的资料”，查他的房号。',
    'This log shows who did what and when, and cannot be edited. If an owner asks who has seen their data, search for their flat.',
  ),
  findLog: bilingual('房号、姓名或做了什么', 'Flat, name or action'),
  all: bilingual('全部操作', 'Everything'),
  dataAccess: bilingual('看过个人信息的', 'Access to personal data'),
  changes: bilingual('其他操作', 'Other actions'),
  who: bilingual('谁', 'Who'),
  service: bilingual('系统', 'the service'),
  what: bilingual('做了什么', 'Action'),
  flat: bilingual('涉及谁', 'Subject'),
  why: bilingual('原因', 'Reason:'),
  noEntry: bilingual('没有这样的记录。', 'No matching entries.'),

  rehearsal: bilingual('彩排', 'Rehearsal'),
  noSms: bilingual(
    '本系统没有开通短信，不发验证码和通知。',
    'This service has no SMS provider, so it sends no codes or notifications.',
  ),
  rehearsalHeading: bilingual('先练一遍，不作数', 'A practice run that does not count'),
  rehearsalIntro: bilingual(
    '正式开始以前，先把整个过程走一遍：同样的房子，编出来的业主，还是这些同事。不用等公示期，一两个小时就能从名册走到结果。',
    'Practise the whole poll with your real flats and colleagues, and made-up owners. Statutory waiting periods are skipped, so it takes only an hour or two.',
  ),
  rehearsalFacts: bilingualIf(
    hasSms,
    bilingual(
      '每一页、每张通知单和公告上都写着“彩排，不作数”。验证码都发到您的手机。一周以后自动删除，什么都不留。',
      'Every page, slip and notice is marked as a rehearsal. All verification codes go to your phone. After a week everything is deleted.',
    ),
    bilingual(
      '每一页和每张打印件上都写着“彩排，不作数”。一周以后自动删除，什么都不留。',
      'Every page and printout is marked as a rehearsal. After a week everything is deleted.',
    ),
  ),
  startRehearsal: bilingual('开始彩排', 'Start a rehearsal'),
  rehearsalStarted: bilingual('彩排开始了。下一步：新建表决。', 'The rehearsal has started. Next, create a poll.'),
  rehearsalRunning: bilingual('彩排正在进行。', 'A rehearsal is in progress.'),
  openRehearsal: bilingual('去彩排的小区', 'Go to the rehearsal'),
  inRehearsal: bilingual('这里是彩排。做错了也没关系。', 'This is a rehearsal. Mistakes do no harm.'),
  endRehearsal: bilingual('结束彩排，全部删除', 'End the rehearsal and delete it'),
  rehearsalEnded: bilingual(
    '彩排结束了，里面的东西已经全部删除',
    'The rehearsal has ended and its data has been deleted',
  ),

  settings: bilingual('小区资料', 'Community details'),
  newCommunity: bilingual('新建小区', 'New community'),
  name: bilingual('小区名称', 'Community name'),
  address: bilingual('地址', 'Address'),
  formed: bilingual('筹备组哪天成立的？', 'When was the preparatory group formed?'),
  formedHint: bilingual(
    '填了，系统会算出最晚哪天要开首次业主大会。没有筹备组就不填。',
    'If you enter this date, the service calculates the deadline for the first assembly. Leave it empty if there is no such group.',
  ),
  until: bilingual('首次业主大会须在这一天或之前召开：', 'The first assembly has to be held by'),
  saved: bilingual('小区资料已经保存', 'Saved'),
  create: bilingual('新建', 'Create'),
  namesake: bilingual(
    '已经有一个同名的小区。确实是另一个小区的，请再点一次“新建”。',
    'A community with this name already exists. If yours is a different one, press “Create” again.',
  ),
  created: withTitles(({ chair }) =>
    bilingual(`小区建好了。下一步：邀请${chair.zh}。`, `The community has been created. Next, invite its ${chair.en}.`),
  ),
} satisfies Record<string, Bilingual>;
