import { bilingual, type Bilingual } from '../../i18n/text.ts';
import { orIfSigned } from '../ballot-kind.ts';

export const ONE_SIDE = {
  secret: bilingual(
    '请单面打印：印成双面，剪下信封上的那一条时，会剪掉背面的内容。',
    'Print on one side only. Otherwise, cutting off the stub removes what is on its back. ',
  ),
  signed: bilingual(
    '请单面打印：印成双面，两户的票会印在同一张纸上。',
    'Print on one side only. Otherwise, two voters’ ballots can end up on one sheet. ',
  ),
};

export const PRINT_TEXTS = {
  oneSide: orIfSigned(ONE_SIDE.secret, ONE_SIDE.signed),
  ballots: bilingual('纸质选票', 'Paper ballots'),
  boxes: bilingual('票箱：', 'Ballot boxes: '),
  boxNames: bilingual('票箱放在哪里', 'Ballot box locations'),
  boxNamesHint: bilingual(
    '会印在票上，印了就不能改。有几个票箱写几个，用顿号或逗号隔开。',
    'These are printed on the ballots and cannot be changed afterwards. Separate the boxes with commas.',
  ),
  boxNeeded: bilingual('请至少写一个票箱', 'Name at least one box'),
  how: orIfSigned(
    bilingual(
      '每个单元附一张签收表。把票上方带二维码的一条剪下，贴在信封上，和票一起送去。请由同一位计票人印票、登记送达，另一位收信封。再印一次，编号不变。',
      'Each stairwell gets a signature list. Cut off the stub with the QR code and glue it to the voter’s envelope. One teller should print and record the hand-out, so that the other can receive the envelopes. Reprints keep their serials.',
    ),
    bilingual(
      '每个单元附一张签收表。票上印有房号，请对号送到各户，提醒业主在票上签名。请由同一位计票人印票、登记送达，另一位收票。再印一次，编号不变。',
      'Each stairwell gets a signature list. Deliver each ballot to the flat that it names, and remind the owner to sign it. One teller should print and record the hand-out, so that the other can receive the ballots. Reprints keep their serials.',
    ),
  ),
} satisfies Record<string, Bilingual>;

export const describePages = (pages: number): Bilingual =>
  pages === 1
    ? bilingual('每户的选票有 1 页。', 'Each ballot (in Chinese) has 1 page.')
    : orIfSigned(
        bilingual(
          `每户的选票有 ${pages} 页，请订在一起再送，收回时装在同一个信封里。`,
          `Each ballot (in Chinese) has ${pages} pages. Staple them before delivery, so that they come back in one envelope.`,
        ),
        bilingual(
          `每户的选票有 ${pages} 页，请订在一起再送。`,
          `Each ballot (in Chinese) has ${pages} pages. Staple them before delivery.`,
        ),
      );
