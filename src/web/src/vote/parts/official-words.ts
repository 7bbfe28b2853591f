/** Text for ID checks through an official real-name service. */
import { bilingual } from '../../i18n/text.ts';

export const TEXTS = {
  how: bilingual(
    '点下面的按钮，会打开认证的网页，在那里刷脸或出示证件。办完回到这一页，会自动继续。',
    'The button opens a service that checks your face or ID. Return here afterwards to continue.',
  ),
  own: bilingual(
    '要由通知单上的业主本人来办。那边不知道您怎么投。',
    'The owner named on the slip must do this. The service cannot see your vote.',
  ),
  go: bilingual('去实名认证', 'Start the official ID check'),
  again: bilingual('重新认证', 'Try again'),
  waiting: bilingual('正在等认证结果', 'Waiting for the result'),
  moment: bilingual('请稍等', 'One moment'),
} as const;

// The files in eslint.older.txt import this name.
export { TEXTS as T };
