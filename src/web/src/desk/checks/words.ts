import { said, type Said } from '../../audit/said.ts';

export const T = {
  how: said(
    '请业主在自己的手机上打开“当面核验”，您来扫他的码。核验一次，他以后就能自己投票。',
    'Ask the owner to open the ID check on their own phone, and scan their QR code. They can then vote by themselves.',
  ),
  ownersEntry: said('业主找不到入口？请他扫这个码', 'Show the owner where to start'),
  scan: said('扫码核验', 'Scan an owner’s code'),
  stopScanning: said('关闭摄像头', 'Turn off the camera'),
  noCamera: said('摄像头打不开。请在下面填编号。', 'The camera is not available. Enter the number below.'),
  otherCode: said(
    '这不是核验用的码。请扫业主手机上的，不要扫通知单。',
    'This is the wrong code. Scan the owner’s phone, and never their slip.',
  ),
  serial: said('或者填 12 位编号', 'Or enter the 12-digit number'),
  isOwner: said('是这位业主吗？', 'Is this the owner?'),
  onRoll: said('名册上写的是', 'The roll says'),
  sameName: said(
    '证件上是这个姓名（单位看营业执照和授权书）',
    'The ID has this name (for a company, check its licence and authorisation)',
  ),
  sameFace: said('照片和眼前的人对得上', 'The photo shows this person'),
  ownPhone: said(
    '扫的是本人手机上的码，不是别人发来的图',
    'The code is on their own phone, and is not a forwarded picture',
  ),
  doNotDeliver: said(
    '核验会记下您的姓名。这户的投票通知单，请让别人去印、去送。',
    'Your name will be recorded. Someone else must print and deliver this flat’s slip.',
  ),
  confirm: said('是本人', 'Confirm'),
  decline: said('不是本人', 'Not the owner'),
  cancel: said('返回', 'Back'),
  confirmed: (name: string): Said =>
    said(
      `${name}已核验。请等他的手机显示“核验好了”。`,
      `The identity of ${name} is confirmed. Wait until their phone shows the confirmation.`,
    ),
  declined: said('没有通过，这个码已作废。', 'Declined. The code no longer works.'),

  list: said('核验记录', 'ID checks'),
  find: said('房号或核验人', 'Flat or witness'),
  flat: said('房号', 'Flat'),
  witness: said('核验人', 'Checked by'),
  state: said('情况', 'Status'),
  none: said('没有核验记录。', 'No checks were found.'),
  revoke: said('撤销', 'Revoke'),
  revokeCheck: said('撤销核验', 'Revoke the check'),
  revokeEffect: said(
    '业主要重新核验，才能再用那部手机投票。他会看到是您撤销的。已经投出的票仍然算数；是冒名投的，要另外作废。',
    'The owner will need a new ID check, and will see that you revoked this one. A ballot that has been cast still counts unless you void it.',
  ),
  revokeAll: (witness: string): Said => said(`${witness}做的核验全部撤销`, `Revoke every check by ${witness}`),
  revoked: (count: number): Said => said(`已撤销 ${count} 次核验。`, `Checks revoked: ${count}.`),
};
