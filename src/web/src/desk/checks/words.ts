import type { Schema } from '../../base/query.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';

export const METHODS: Readonly<Record<Schema<'ApprovalMethod'>, Bilingual>> = {
  in_person: bilingual('当面', 'In person'),
  video: bilingual('视频', 'By video'),
  call: bilingual('电话', 'By phone'),
  photo: bilingual('照片', 'By photo'),
};

export const TEXTS = {
  how: bilingual(
    '请业主在自己的手机上登记，选“当面或视频核对”，您来扫他的码。',
    'Ask the owner to register on their own phone and choose a check in person or by video. Then scan their QR code.',
  ),
  ownersEntry: bilingual('业主找不到入口？请他扫这个码', 'Show the owner where to start'),
  scan: bilingual('扫码核验', 'Scan an owner’s code'),
  stopScanning: bilingual('关闭摄像头', 'Turn off the camera'),
  noCamera: bilingual('摄像头打不开。请在下面填编号。', 'The camera is not available. Enter the number below.'),
  otherCode: bilingual(
    '这不是核验用的码。请扫业主手机上的，不要扫通知单。',
    'This is the wrong code. Scan the owner’s phone, and never their slip.',
  ),
  serial: bilingual('或者填 12 位编号', 'Or enter the 12-digit number'),
  isOwner: bilingual('是这位业主吗？', 'Is this the owner?'),
  onRoll: bilingual('名册上写的是', 'The roll says'),
  method: bilingual('怎么核对的？', 'How did you check?'),
  doNotDeliver: bilingual(
    '核验会记下您的姓名。这户的投票通知单，请让别人去印、去送。',
    'Your name will be recorded. Someone else must print and deliver this flat’s slip.',
  ),
  confirm: bilingual('是本人', 'Confirm'),
  decline: bilingual('不是本人', 'Not the owner'),
  cancel: bilingual('返回', 'Back'),
  confirmed: (name: string): Bilingual =>
    bilingual(
      `${name}已核验。请等他的手机显示结果。`,
      `The identity of ${name} is confirmed. Wait until their phone shows the result.`,
    ),
  declined: bilingual('没有通过，这个码已作废。', 'Declined. The code no longer works.'),

  list: bilingual('核验记录', 'ID checks'),
  export: bilingual('导出核验记录', 'Export the ID checks'),
  revoke: bilingual('撤销', 'Revoke'),
  revokeCheck: bilingual('撤销核验', 'Revoke the check'),
  revokeEffect: bilingual(
    '重新核对之前，业主不能用那部手机投票；照片会回到「核对登记」。他会看到是您撤销的。已经投出的票仍然算数；是冒名投的，请录入异议。',
    'The owner cannot vote on that phone until approved again, and will see that you revoked this check. A photo returns to the queue. A ballot that has been cast still counts. If somebody else cast it, record an objection.',
  ),
  revokeAll: (witness: string): Bilingual =>
    bilingual(`${witness}做的核验全部撤销`, `Revoke every check by ${witness}`),
  revoked: (count: number): Bilingual => bilingual(`已撤销 ${count} 次核验。`, `Checks revoked: ${count}.`),
};
