/** The possible decisions on a registration, each with a keyboard shortcut and a default reply. */
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import type { Details } from './claims.ts';

export interface Decision {
  /** Sent as `becomes` in a confirmation, or as `reason` in a rejection. */
  readonly value: string;
  readonly key: string;
  readonly name: Bilingual;
  /** The default reply to the owner. */
  readonly answer: Bilingual;
}

export const CONFIRMATIONS: readonly Decision[] = [
  {
    value: 'contact',
    key: '1',
    name: bilingual('人没变，只换电话', 'Same owner, new phone'),
    answer: bilingual('已经核对，您的手机号登记好了。', 'Your phone number has been verified and registered.'),
  },
  {
    value: 'joins',
    key: '2',
    name: bilingual('加一位共有人', 'Add a co-owner'),
    answer: bilingual('已经核对，您已经登记为这套房的共有人。', 'You are now registered as a co-owner.'),
  },
  {
    value: 'replaces',
    key: '3',
    name: bilingual('房子换了业主', 'Change of owner'),
    answer: bilingual('已经核对，这套房已经登记在您名下。', 'The flat is now registered in your name.'),
  },
  {
    // It shares its key with `replaces`, because the two are never offered together.
    value: 'identifies',
    key: '3',
    name: bilingual('查明了业主，补上姓名', 'This is the unknown owner'),
    answer: bilingual('已经核对，这套房已经登记在您名下。', 'The flat is now registered in your name.'),
  },
  {
    value: 'new_unit',
    key: '4',
    name: bilingual('名册漏了这户，补上', 'Add the missing flat'),
    answer: bilingual(
      '已经核对，这套房补进了名册，登记在您名下。',
      'The flat has been added to the roll in your name.',
    ),
  },
];

export const REJECTIONS: readonly Decision[] = [
  {
    value: 'not_proven',
    key: '5',
    name: bilingual('证明不够', 'Not enough proof'),
    answer: bilingual(
      '材料看不出房子是您的。请拍不动产权证或者购房合同，重新登记一次。',
      'The documents do not show that the flat is yours. Register again with the title deed or the contract.',
    ),
  },
  {
    value: 'unreadable',
    key: '6',
    name: bilingual('照片看不清', 'Photos not legible'),
    answer: bilingual(
      '照片看不清。请在亮的地方把整页拍下来，重新登记一次。',
      'The photos are not legible. Take the whole page in good light and register again.',
    ),
  },
  {
    value: 'other_holder',
    key: '7',
    name: bilingual('姓名填错了，或产权人是别人', 'Mistyped name, or somebody else owns it'),
    answer: bilingual(
      '登记的姓名和产权人对不上。填错了，请重新登记；产权人是别人，请他本人来登记。',
      'The name is not the owner’s. If it is mistyped, register again. Otherwise, the owner has to register.',
    ),
  },
  {
    value: 'unit_unknown',
    key: '8',
    name: bilingual('没有这个房号', 'No such flat'),
    answer: bilingual(
      '小区里没有这个房号。请照权证上的地址重新登记一次。',
      'There is no such flat. Register again with the address on the title deed.',
    ),
  },
  {
    value: 'repeated',
    key: '9',
    name: bilingual('已经登记过', 'Already registered'),
    answer: bilingual(
      '您已经登记过，请看前一份的结果。',
      'You have already registered. See the answer to your earlier request.',
    ),
  },
  {
    // This reply reveals to the applicant that the name is on the roll.
    value: 'nothing_to_change',
    key: '0',
    name: bilingual('不用改，名册已经是对的（先确认是本人）', 'No change needed (check their identity first)'),
    answer: bilingual('名册上已经是对的，不用改。', 'The roll is already correct.'),
  },
];

/** The reasons for rejecting a listed owner's photo. Her page explains each one, so they need no reply. */
export const PHOTO_REJECTIONS: readonly Omit<Decision, 'answer'>[] = [
  { value: 'unreadable', key: '1', name: bilingual('看不清', 'Not legible') },
  { value: 'not_proven', key: '2', name: bilingual('不是原件', 'Not the original') },
  { value: 'other_holder', key: '3', name: bilingual('对不上', 'Does not match') },
];

/** Lists the reasons that fit a registration which has been decided. */
export const listRejections = ({
  enrolment,
  is_name_on_roll: isListed,
  can_undo: hasChangedRoll,
}: Details): readonly Omit<Decision, 'answer'>[] =>
  enrolment && isListed && !hasChangedRoll ? PHOTO_REJECTIONS : REJECTIONS;

export const isRejection = (value: string): boolean => REJECTIONS.some((rejection) => rejection.value === value);
