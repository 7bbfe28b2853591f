/** The duties of each team member. */
import { ClipboardCheck, IdCard, KeyRound, Megaphone, Printer, Send, Vote, type IconNode } from 'lucide';
import type { Schema } from '../../base/query.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import type { KeyHolders } from './team.ts';

export interface Duty {
  readonly icon: IconNode;
  readonly text: Bilingual;
}

const NOTICES: Duty = { icon: Megaphone, text: bilingual('定日程，发公告', 'Sets dates and posts notices') };
const PRINT: Duty = { icon: Printer, text: bilingual('打印投票通知单', 'Prints the voting slips') };
const DELIVER: Duty = { icon: Send, text: bilingual('把通知单送到各家', 'Delivers the slips') };
const REVIEW: Duty = { icon: ClipboardCheck, text: bilingual('审查候选人的报名表', 'Reviews nominations') };
const CHECK: Duty = { icon: IdCard, text: bilingual('当面看业主的证件', 'Checks owners’ ID in person') };
const PAPERS: Duty = { icon: Printer, text: bilingual('印发、收回纸质选票', 'Issues and collects paper ballots') };
const COUNT: Duty = { icon: Vote, text: bilingual('清点纸质选票', 'Counts the paper ballots') };
const BOX_KEY: Duty = {
  icon: KeyRound,
  text: bilingual('保管一把电子票箱的钥匙', 'Keeps a key to the electronic ballot box'),
};
const RESULT_KEY: Duty = { icon: KeyRound, text: bilingual('保管签署结果的钥匙', 'Keeps a key to sign the count') };

export function listDuties(role: 'chair' | 'member', poll: Schema<'Poll'>, keyHolders: KeyHolders): Duty[] {
  const duties: Duty[] = [];
  if (role === 'chair') {
    duties.push(NOTICES);
    if (!poll.paper_only) duties.push(PRINT, DELIVER);
  } else {
    if (poll.items.some(({ type }) => type === 'committee')) duties.push(REVIEW);
    duties.push(poll.paper_only ? PAPERS : CHECK, COUNT);
  }

  if (keyHolders === 'team' || keyHolders === role) duties.push(poll.paper_only ? RESULT_KEY : BOX_KEY);
  return duties;
}
