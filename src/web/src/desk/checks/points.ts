/** What staff make sure of before they approve an owner, in the console and at the door. */
import { IdCard, Phone, Smartphone, UserRound } from 'lucide';
import { bilingual } from '../../i18n/text.ts';

const NAME = {
  icon: IdCard,
  text: bilingual(
    '证件上是这个姓名（单位看执照和授权书）',
    'The ID has this name (for a company, see its licence and authorisation)',
  ),
};
const FACE = { icon: UserRound, text: bilingual('照片和眼前的人对得上', 'The photo shows this person') };
const OWN_PHONE = bilingual('码在本人的手机上，不是截图', 'The code is on their own phone, not a screenshot');
const READ_OUT = bilingual(
  '数字是视频里的人念的，证件是原件，没有遮挡',
  'The person on the call read out the digits, and showed the original ID uncovered',
);
const ANSWERED = bilingual('接电话的是这位业主，是自己登记的', 'This owner answered, and made the registration');

export const POINTS = {
  in_person: [NAME, FACE, { icon: Smartphone, text: OWN_PHONE }],
  video: [NAME, FACE, { icon: Smartphone, text: READ_OUT }],
  call: [
    { icon: UserRound, text: ANSWERED },
    { icon: Phone, text: bilingual('数字是在这通电话里念的', 'They read out the digits during this call') },
  ],
};
