import { KINDS, type BoardEntry } from '../../base/board.ts';
import type { RowOf, Schema } from '../../base/query.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import { labelled } from '../words.ts';

export type TakeDownItem = RowOf<'/api/v1/communities/{community}/take-downs'>;
export type Subject = Schema<'NewTakeDown'>['subject'];
export type Scope = 'files' | 'text' | 'everything';

export const SUBJECTS: Readonly<Record<Subject, Bilingual>> = {
  entry: bilingual('公告栏的公告', 'Notice board entry'),
  list: bilingual('调查、草案或记名表决', 'Survey, request for comments or recorded vote'),
  comment: bilingual('对草案的意见', 'Comment on a draft'),
  petition: bilingual('联名', 'Petition'),
  issue: bilingual('议事厅的摘要或答复', 'An issue’s summary or reply'),
};

/** Labels a take-down using only the information that is still public. */
export function nameTakeDown({ subject, title, number = 0, kind = 'notice', part }: TakeDownItem): Bilingual {
  const name = {
    entry: bilingual(`第 ${number} 号公告（${KINDS[kind].zh}）`, `Entry no. ${number} (${KINDS[kind].en})`),
    list: SUBJECTS.list,
    comment: bilingual(`草案的第 ${part} 条意见`, `Comment ${part} on a draft`),
    petition: SUBJECTS.petition,
    issue:
      part > 0
        ? bilingual(`议事厅第 ${number} 号的第 ${part} 条答复`, `Reply ${part} to issue no. ${number}`)
        : bilingual(`议事厅第 ${number} 号的摘要`, `Summary of issue no. ${number}`),
  }[subject];
  return title ? labelled(name, title) : name;
}

/** Explains, for each kind of content, what stays public after a take-down. */
export const STILL_PUBLIC_NOTES: Readonly<Record<Subject, Bilingual>> = {
  entry: bilingual(
    '公告的编号和日期仍然公开。只是写错了的，请发更正。更正前后的几份公告要分别撤下，贴出去的纸请自己收回。',
    'The notice’s number and date stay public. If it just contains a mistake, post a correction instead. Take down each version separately, and remove any printed copies.',
  ),
  list: bilingual(
    '撤下的是说明的正文和附件。人数、面积和结果仍然公开，还没结束的照常进行。标题和问题只有街道、社区或系统管理员能撤下。',
    'The text and attachments are removed. Totals and results stay public, and an open consultation continues. Only a supervisor or the operator can take down its title and questions.',
  ),
  comment: bilingual(
    '意见和答复的理由都撤下；是否采纳仍然公开。',
    'The comment and the explanation in the reply are removed. Whether the comment was adopted stays public.',
  ),
  petition: bilingual(
    '只撤下发起人写的话。联名的种类和签名不变，业主可以接着签。这一步不写进操作记录。',
    'Only the initiator’s text is removed. The petition keeps its type and signatures, and owners can still sign. This is not written to the audit log.',
  ),
  issue: bilingual('答复的日期和答复方仍然公开。', 'The date of the reply and who replied stay public.'),
};

/** Extends the {@link STILL_PUBLIC_NOTES} text of a notice board entry with the figures that also stay public. */
export function describeEntryRemains({ origin, content }: BoardEntry): Bilingual {
  const figures = [
    content?.accounts && bilingual('账目的四个数仍然公开。', 'The four figures stay public. '),
    content?.settlement &&
      bilingual('结算金额和各户的分摊仍然公开。', 'The final cost and how it is shared stay public. '),
    origin === 'meeting' &&
      bilingual('会议的标题、出席人数和票数仍然公开。', 'The meeting’s title, attendance and votes stay public. '),
  ].find((sentence): sentence is Bilingual => Boolean(sentence));
  return figures
    ? bilingual(`${figures.zh}${STILL_PUBLIC_NOTES.entry.zh}`, `${figures.en}${STILL_PUBLIC_NOTES.entry.en}`)
    : STILL_PUBLIC_NOTES.entry;
}

export const SCOPES: Readonly<Record<Scope, Bilingual>> = {
  files: bilingual('只撤下附件', 'Attachments only'),
  text: bilingual('撤下正文和附件', 'Text and attachments'),
  everything: bilingual('连标题和问题一起撤下', 'Everything, including the title and questions'),
};

export const TEXTS = {
  takeDown: bilingual('撤下', 'Take down'),
  warning: bilingual(
    '业主会看到是什么身份的人、哪天、为什么撤下的。街道和社区三年内可以查看原文。撤错了，7 天内可以点“恢复”。',
    'Owners will see your role, the date and the reason. Supervisors can read the original for three years. You have 7 days to undo this.',
  ),
  supervisorWarning: bilingual(
    '业主会看到是什么身份的人、哪天、为什么撤下的。街道和社区三年内可以查看原文。业委会不能恢复您撤下的内容。',
    'Owners will see your role, the date and the reason. Supervisors can read the original for three years. The committee cannot undo this.',
  ),
  undo: bilingual('恢复', 'Restore'),
  undoWarning: bilingual(
    '恢复以后，所有人又能看到下面的内容，里面有个人信息的请不要恢复。业主会看到它撤下过、哪天恢复的。您这次查看会留下记录。',
    'The text below will be public again, so do not restore it if it contains personal data. Owners will see that it was taken down and when it was restored. Viewing it here is logged.',
  ),
  supervisorUndoes: bilingual('要恢复，请找街道或社区。', 'Ask a supervisor to restore it.'),
  undoUntil: ({ zh, en }: Bilingual): Bilingual =>
    bilingual(
      `您在 ${zh} 以前可以恢复，以后要找街道或社区。`,
      `You can restore it until ${en}. After that, ask a supervisor.`,
    ),
  annex: bilingual('附件', 'Attachment'),
  annexesClosed: bilingual(
    '附件在这里打不开，恢复以后却人人能看。请先核对您手里的原件；没有原件的，街道和社区可以在“看原文”里打开。',
    'You cannot open attachments here, but they will be public once restored. Check your own copies first. Supervisors can open them under “Read the original”.',
  ),
  confirmUndo: bilingual('确定恢复', 'Restore it'),
  undone: bilingual('已经恢复。', 'Restored.'),
  scope: bilingual('撤下哪些', 'What to take down'),
  ground: bilingual('理由（会公开）', 'Reason (published)'),
  reason: bilingual('具体说明（只给街道和社区看）', 'Details (for supervisors only)'),
  confirm: bilingual('确定撤下', 'Take it down'),
  done: bilingual('已经撤下。', 'Taken down.'),
  stillNamed: ({ zh, en }: Bilingual): Bilingual =>
    bilingual(
      `已经撤下。但是附件“${zh}”还用在别的公告、调查或表决里，在那里仍然能打开。`,
      `Taken down. However, “${en}” is also attached to another notice, consultation or poll, where it can still be opened.`,
    ),

  heading: bilingual('撤下的内容', 'Taken down'),
  intro: bilingual(
    '原文保存三年，暂停删除期间一直保存。只有街道、社区和有权恢复它的人能看，每次查看都留下记录。',
    'Originals are kept for three years, or longer while deletion is on hold. Only supervisors and people who can restore them have access, and each view is logged.',
  ),
  nothing: bilingual('还没有撤下过内容。', 'Nothing has been taken down.'),
  readOriginal: bilingual('看原文', 'Read the original'),
  noCopy: bilingual('原文已经删除', 'The original has been deleted'),
  keptUntil: ({ zh, en }: Bilingual): Bilingual => bilingual(`保存到${zh}`, `kept until ${en}`),
  takenBy: bilingual('经办人', 'Taken down by'),
  givenReason: bilingual('具体说明', 'Details'),
  noReason: bilingual('没有写', 'None given'),
  readers: bilingual('看过的人', 'Read by'),
  byLink: bilingual('按网址撤下', 'Take down by link'),
  byLinkHint: bilingual(
    '收到投诉的，把业主看到的那一页的网址粘贴在这里。可以是本小区的联名、公告、调查或记名表决。',
    'If you receive a complaint, paste the public link to the petition, notice or consultation.',
  ),
  address: bilingual('网址', 'Link'),
  unknownAddress: bilingual(
    '这不是本小区的联名、公告、调查或记名表决的网址。',
    'This is not a link to a petition, notice or consultation in this community.',
  ),
};
