/** The user of `yepiao desktop` has no command line, so advice for her names an item in that program's menu. */
import { service } from '../base/service.ts';
import { bilingual, type Bilingual } from '../i18n/text.ts';

const DESKTOP_ADVICE = {
  expiredLink: bilingual(
    '请到业票的黑色窗口里再选一次，它会打开新的链接。建立第一个账号，选 1。',
    'Get a new link from the menu in Yepiao’s own window. For the first account, choose 1.',
  ),
  forgottenPassword: bilingual(
    '忘了第一个账号的密码或登录名：请到业票的黑色窗口里输入 4，按回车键。别的账号，由负责人或第一个账号在“人员与设置”里重设。',
    'If you have forgotten the first account’s password or login, choose 4 in Yepiao’s own window. The chair or the first account can reset the others.',
  ),
  wrongPassword: bilingual(
    '登录名或密码不对。忘了的话，请照下面的办法重设',
    'The login or password is wrong. If you have forgotten it, see below',
  ),
  lostAuthenticator: bilingual(
    '手机和备用码都丢了：请到业票的黑色窗口里输入 5，按回车键。',
    'If you have lost both your phone and your recovery codes, choose 5 in Yepiao’s own window.',
  ),
  noConfirmer: bilingual(
    '现在没有人能确认。请一位街道或社区的人来，再到业票的黑色窗口里输入 6，邀请他当监督人。',
    'Nobody can confirm this at present. To invite a supervisor, choose 6 in Yepiao’s own window.',
  ),
} as const;

/** A service on the same computer needs no network, so it has probably been closed. */
export const WINDOW_CLOSED = {
  message: bilingual(
    '业票的黑色窗口可能关掉了，请重新双击打开业票',
    'Yepiao’s own window seems to be closed. Start it again',
  ),
  advice: bilingual('打开以后，回到这里再试一次。', 'Once it is running, come back here and retry.'),
};

export const BACKUP_REMINDER = bilingual(
  '今天用完请备份：插上 U 盘，到业票的黑色窗口里输入 2，按回车键。',
  'Back up when you finish today: plug in a USB stick and choose 2 in Yepiao’s own window.',
);

export const RESTORE_INSTEAD = bilingual(
  '以前在别的电脑上用过业票？不用重新建账号：请插上备份 U 盘，到业票的黑色窗口里输入 3，按回车键。',
  'If you have used Yepiao on another computer, you need no new account. Plug in your backup stick and choose 3 in Yepiao’s own window.',
);

export function adviceFor(situation: keyof typeof DESKTOP_ADVICE, onServer: Bilingual): Bilingual {
  return service.isDesktop ? DESKTOP_ADVICE[situation] : onServer;
}
