/** The texts with which staff vouch for a colleague. */
import type { Schema } from '../../base/query.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';

export type Question = Schema<'StaffQuestion'>;

interface Wording {
  readonly situation: Bilingual;
  readonly button: Bilingual;
  /** What the user declares by confirming. */
  readonly statement: Bilingual;
}

const UNCONFIRMED = bilingual(
  '没有确认就办事，结果上会写明；也不能和发链接的人一起作处理决定或者重新计票。',
  'The result will mention any work that they do before this is confirmed. Nor can they rule or recount with whoever created their link.',
);

/** `time` is when the reset link or the invitation was used. */
export function describeQuestion({ kind, name, is_blocking: isBlocking }: Question, time: string): Wording {
  const watched = {
    button: bilingual(`我看着${name}设了密码`, `I watched ${name} choose the password`),
    statement: bilingual(
      `我亲眼看着${name}本人在 ${time} 或者以后设了密码，别人没有看到密码。当时不在场的，请先让${name}当着您的面，在“我的账号”里改一次密码。`,
      `I watched ${name} choose a password at ${time} or later, and nobody else saw it. If you were not there, first ask ${name} to change it under My account while you watch.`,
    ),
  };

  switch (kind) {
    case 'reset':
      return {
        situation: isBlocking
          ? bilingual(
              `${name}的密码重设过。请先确认再办事，否则${name}和发链接的人只算一个人。`,
              `${name}’s password was reset. Confirm this before they carry on, or they count as the same person as whoever created the link.`,
            )
          : bilingual(`${name}的密码重设过。${UNCONFIRMED.zh}`, `${name}’s password was reset. ${UNCONFIRMED.en}`),
        ...watched,
      };
    case 'invitation':
      return {
        situation: bilingual(
          `${name}是会议公告以后才加入的。${UNCONFIRMED.zh}三长只送通知单的，不用确认。`,
          `${name} joined after the meeting notice. ${UNCONFIRMED.en} A canvasser who only delivers slips needs no confirmation.`,
        ),
        ...watched,
      };
    case 'namesake':
      return {
        situation: isBlocking
          ? bilingual(
              `${name}和一位参选人同名，暂时不能办理这次选举。如果就是本人参选，请换人，或者退出参选。`,
              `${name} has a nominee’s name and cannot work on this election for now. If they are that nominee, they must be replaced or withdraw.`,
            )
          : bilingual(
              `${name}和一位参选人同名。到计票时还没有人确认，这位参选人又当选的，结果上会提醒业主。如果就是本人参选，请换人。`,
              `${name} has a nominee’s name. If nobody confirms this before the count and that nominee wins, the result carries a warning. If they are that nominee, replace them.`,
            ),
        button: bilingual(`${name}只是同名`, `${name} is a different person`),
        statement: bilingual(
          `我核对过：工作人员${name}没有参选，和同名的参选人是两个人。`,
          `I have checked that our colleague ${name} is not standing, and that the nominee is somebody else.`,
        ),
      };
    case 'allow_reset':
      return {
        situation: bilingual(`${name}忘了密码？`, `Has ${name} forgotten their password?`),
        button: bilingual(`同意给${name}重设密码`, `Allow a password reset for ${name}`),
        statement: bilingual(
          `${name}本人告诉我忘了密码。我同意负责人在 24 小时内发一次重设密码的链接。`,
          `${name} has told me that they forgot their password. The chair may reset it once in the next 24 hours.`,
        ),
      };
    case 'allow_removal':
      return {
        situation: bilingual(`${name}不再参加？`, `Is ${name} leaving?`),
        button: bilingual(`同意移除${name}`, `Allow the removal of ${name}`),
        statement: bilingual(
          `我同意负责人在 24 小时内移除${name}。移除以后，${name}不能再参加对结果的处理决定。`,
          `The chair may remove ${name} in the next 24 hours. ${name} can then no longer rule on the result.`,
        ),
      };
  }
}

export const describeConfirmers = (names: readonly string[]): Bilingual =>
  bilingual(`请${names.join('或')}登录，在这里确认。`, `Ask ${names.join(' or ')} to sign in and confirm here.`);

export const describeAnnouncement = (time: string): Bilingual =>
  bilingual(
    `已经公告。${time} 起，除了处理决定，都可以照常办理。`,
    `This has been announced. From ${time}, the account works as usual, except in rulings.`,
  );

export const TEXTS = {
  heading: bilingual('同事确认', 'Colleague confirmations'),
  consents: bilingual('同事确认：有人忘了密码或不再参加', 'Colleague confirmations: allow a reset or a removal'),
  none: bilingual('没有要确认的同事了。', 'Nobody is waiting for a confirmation.'),
  nobody: bilingual(
    '现在没有同事可以确认。可以请系统管理员用命令邀请一位监督人。',
    'No colleague can confirm this. The operator can invite a supervisor from the command line.',
  ),
  announceHint: bilingual(
    '找不到同事确认：负责人可以贴一张更正公告，三天后恢复。结果上会写明这件事。',
    'If no colleague can confirm, the chair can post a correction notice and wait three days. The result will mention it.',
  ),
  announce: bilingual('起草更正公告', 'Draft the correction notice'),
  logged: bilingual('您的确认会记入操作记录。', 'Your confirmation is recorded in the audit log.'),
  confirm: bilingual('我确认', 'I confirm this'),
  confirmed: bilingual('已经确认', 'Confirmed'),
  allowed: bilingual('已经同意，请负责人接着办', 'The chair can now go ahead'),
};
