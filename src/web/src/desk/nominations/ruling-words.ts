/** Texts about nominees who have died or can no longer stand. */
import { withTitles } from '../../base/titles.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';

export const DOUBTS = {
  not_on_roll: bilingual('最新的名册上找不到这个人', 'Not on the latest roll'),
  duplicate: bilingual('同一个人报了两次名', 'Nominated twice'),
  sitting: bilingual('这个人已经是委员', 'Already a member'),
} satisfies Record<string, Bilingual>;

export const REMOVAL_ACTIONS = {
  died: bilingual('登记去世', 'Record a death'),
  not_on_roll: bilingual('已不是业主，取消报名', 'Remove as no longer an owner'),
  duplicate: bilingual('取消这份重复的报名', 'Remove this duplicate'),
  sitting: bilingual('已是委员，取消报名', 'Remove as already a member'),
} satisfies Record<string, Bilingual>;

export const TEXTS = {
  check: bilingual('去核对', 'Check'),
  askNominee: bilingual(
    '可能是卖了房，也可能是名册改了写法。请先向本人问清楚。',
    'The nominee may have sold the flat, or the roll may now list them differently. Ask them first.',
  ),
  askNamesake: bilingual(
    '只是同名的，请在“业委会”里给那位委员填上房号。',
    'If this is a different person with the same name, enter the member’s flat under “Committee”.',
  ),
  chairOnly: withTitles(({ chair }) => bilingual(`请${chair.zh}来处理。`, `Ask the ${chair.en} to resolve this.`)),
  stillOwner: bilingual('还是业主', 'Still an owner'),
  matchHint: bilingual(
    '请照现在的名册填写本人的姓名和房号。做过的审查仍然有效。',
    'Enter the nominee’s name and flat as the roll now shows them. The reviews stay valid.',
  ),
  match: bilingual('确认是同一个人', 'Confirm that this is the same person'),
  matched: bilingual('已经和名册对上。', 'The nominee now matches the roll.'),
  strike: bilingual('去登记除名', 'Go to strike the candidate off'),
  removalEffect: bilingual(
    '这份报名不再列入候选人名单。登记错了，可以在“更多”里点“重新审查”。',
    'This nomination will be left off the list of candidates. To undo a mistake, choose “Review it again” under “More”.',
  ),
  republish: bilingual(
    '名单已经公布：业主马上能看到这个变动。之后要重新公布名单，公示从头算。',
    'Owners will see this on the published list immediately. You must then publish the list again, which restarts the display period.',
  ),
  removed: bilingual('这份报名已经取消。', 'The nomination has been removed.'),
} satisfies Record<string, Bilingual>;
