import { withTitles } from '../../base/titles.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';

export const PROPOSALS = {
  heading: bilingual('等待确认的变动', 'Changes awaiting confirmation'),
  submitted: bilingual(
    '已经登记，还没有生效：要等另一方确认。',
    'Saved. The change will take effect once a second person confirms it.',
  ),
  nothingWaits: bilingual('现在没有等待确认的变动。', 'No changes are awaiting confirmation.'),
  waitsForYou: bilingual('还没有生效，等您确认', 'Waiting for your confirmation'),
  waitsForChair: withTitles(({ chair }) =>
    bilingual(
      `还没有生效，等${chair.zh}确认。${chair.zh}不能确认的，请联系网站的运营方`,
      `Waiting for the ${chair.en} to confirm. If they cannot, ask the operator`,
    ),
  ),
  waitsForSupervisor: bilingual(
    '还没有生效，等街道/社区确认。请通知他们',
    'Waiting for a supervisor to confirm. Please let them know',
  ),
  inForce: bilingual(
    '已经生效，小区主页上注明“未经街道确认”',
    'In effect, but shown to owners as not confirmed by the subdistrict office',
  ),
  confirm: bilingual('确认属实', 'Confirm'),
  reject: bilingual('不同意', 'Reject'),
  withdraw: bilingual('撤回', 'Withdraw'),
  checkFirst: bilingual(
    '请先看过选举结果、辞职书等原件，并核对年份。不清楚的不要确认。',
    'Check the original documents first, such as the election result or resignation letter, including their dates. If in doubt, do not confirm.',
  ),
  confirmEffect: bilingual(
    '确认以后马上生效。委员、分工和任期的变动会发布到小区主页。',
    'This takes effect immediately. Changes to members, officers or dates are published.',
  ),
  replaceEffect: withTitles(({ chair, member }) =>
    bilingual(
      `确认以后，现在这一届马上成为往届，不能恢复。交接以后，不在新名单上的${chair.zh}和${member.zh}不能再进入工作台。`,
      `The current committee will be archived permanently. After the hand-over, any ${chair.en} or member who is not on the new list loses access.`,
    ),
  ),
  rejectEffect: bilingual('这项变动不会生效，一切照旧。', 'The change will be discarded.'),
  markGoes: bilingual('确认以后重新公告名单，不再注明“未经街道确认”。', 'The list will be republished as confirmed.'),
} satisfies Record<string, Bilingual>;

export const describeAuthor = (name: string, day: Bilingual): Bilingual =>
  bilingual(`${name}于${day.zh}登记`, `Entered by ${name} on ${day.en}`);
export const describeLastDay = (day: Bilingual): Bilingual =>
  bilingual(`${day.zh}以后还没有确认的，自动作废`, `Expires unless confirmed by ${day.en}`);
