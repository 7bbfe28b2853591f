/** Tells owners, before they vote, who can learn their choices. */
import { bilingual, type Bilingual } from '../i18n/text.ts';

export const SECRET_BALLOT = bilingual(
  '不公布单张选票。负责计票和监督的人能看到精确的面积合计，可能推算出个别住户的选择。',
  "Individual ballots are not published. Those who count and supervise see exact area totals, which can reveal a household's choice.",
);

export const PAPER_BALLOT = bilingual(
  '票上印有您的面积，计票人可能认出。',
  'Tellers may recognise the floor area printed on your ballot.',
);

const SIGNED = bilingual(
  '本次是记名投票：票上有您的房号和签名，计票人会看到您的选择。',
  'Ballots are signed in this poll. Yours shows your flat and signature, so the tellers will see your choices.',
);
const TOTALS_PUBLISHED = bilingual('从公布的合计也可能看出来。', 'The published totals may also reveal them.');
const CHOICES_POSTED = bilingual(
  '按当地规定，每户的选择还要张贴公布。',
  "Local law also requires each flat's choices to be posted.",
);

interface BallotRules {
  readonly ballot?: string;
  readonly paper_only?: boolean;
  readonly posts_choices?: boolean;
}

const join = (first: Bilingual, second: Bilingual): Bilingual =>
  bilingual(first.zh + second.zh, `${first.en} ${second.en}`);

export function describeSecrecy(poll: BallotRules): Bilingual {
  if (poll.ballot === 'signed') return join(SIGNED, poll.posts_choices ? CHOICES_POSTED : TOTALS_PUBLISHED);
  return poll.paper_only ? join(SECRET_BALLOT, PAPER_BALLOT) : SECRET_BALLOT;
}

/** What an owner should know before asking for a paper ballot. */
export const describePaperSecrecy = (poll: BallotRules): Bilingual =>
  poll.ballot === 'signed' ? describeSecrecy(poll) : PAPER_BALLOT;
