import { bilingual, type Bilingual } from '../../../i18n/text.ts';

export const TEXTS = {
  heading: bilingual('验证器（可以不用）', 'Authenticator app (optional)'),
  why: bilingual(
    '启用后，在新的电脑或手机上登录，还要输入您手机里的 6 位数字。别人猜中或重设了您的密码，也进不来。',
    'Signing in on a new device will also need a 6-digit code from your phone. Somebody who guesses or resets your password cannot get in.',
  ),
  isOn: (codes: number): Bilingual =>
    bilingual(
      `已启用，还有 ${codes} 个备用码。换手机或备用码快用完时，请先停用，再重新启用。`,
      `Your app is set up. Recovery codes left: ${codes}. To change phones or get new codes, remove the app and add it again.`,
    ),
  add: bilingual('启用验证器', 'Add an app'),
  remove: bilingual('停用验证器', 'Remove the app'),
  removeEffect: bilingual('停用后，备用码也一起作废。', 'Your recovery codes will stop working too.'),

  scan: bilingual(
    '在手机上装一个验证器，例如“腾讯身份验证器”或 Microsoft Authenticator，用它扫这个码。不要让别人扫或拍照。',
    'Install an authenticator app, such as Microsoft Authenticator, and scan this code with it. Do not let anybody else scan or photograph it.',
  ),
  qrCode: bilingual('给验证器扫的二维码', 'QR code for the authenticator app'),
  typeKey: bilingual('扫不了，就在验证器里输入这个密钥：', 'Or enter this key in the app:'),
  appCode: bilingual('验证器里的 6 位数字', 'Code from your authenticator app'),
  confirm: bilingual('确定', 'Confirm'),

  recoveryCodes: bilingual('备用码', 'Recovery codes'),
  keepCodes: bilingual(
    '验证器已启用。请把下面的备用码抄在纸上收好，只显示这一次。手机丢了，就用它登录，每个只能用一次。',
    'Your app is set up. Write down these recovery codes now, because they will not be shown again. If you lose your phone, each one lets you sign in once.',
  ),
  copy: bilingual('复制备用码', 'Copy the codes'),
  kept: bilingual('我已经收好了', 'I have saved them'),
};
