/** Invitations and reminders that the chair sends to trustees. */
import { bilingual, type Bilingual } from '../../i18n/text.ts';

/** Instructions for each round of the key ceremony and each stage of the count. */
const TASKS = {
  1: bilingual('请用电脑做您的钥匙，留出半小时。', 'Please create your key on a computer. Allow half an hour.'),
  2: bilingual(
    '大家的钥匙都做了，现在等您和其他保管人核对：当面扫码，或者打电话。',
    'Everyone has created a key. Please verify yours with the other trustees, either in person or by phone.',
  ),
  3: bilingual('只差最后一步：请再打开一次您的钥匙。', 'One last step: please open your key once more.'),
  signing: bilingual(
    '投票结束了，现在等您核对档案、签名。请准备好钥匙文件和口令。',
    'Voting has ended. Please check and sign the record. You will need your key file and passphrase.',
  ),
  decrypting: bilingual(
    '签名够了，现在等您开票。请准备好钥匙文件和口令。',
    'Enough trustees have signed. Please decrypt the totals. You will need your key file and passphrase.',
  ),
};

/** Only trustees who share a threshold key need to compare verification digits. */
const ARRANGE_CALL = bilingual(
  '中间要和其他保管人当面互相扫码，或者打电话核对，请先约好时间。',
  ' You will scan each other’s screens or compare digits by telephone, so please agree on a time.',
);

export type Task = keyof typeof TASKS;

/** The service shows a link only once, so `link` may be unknown. */
export function askTrustee(
  name: string,
  title: string,
  task: Task,
  link: string | undefined,
  sharesKey: boolean,
): Bilingual {
  const call = task === 1 && sharesKey ? ARRANGE_CALL : undefined;
  const linkInstructions = link
    ? bilingual(
        `请用自己电脑上的浏览器打开（不要在微信里直接点），照着做。链接只给您一人，请留好：\n${link}`,
        `Open this link in a browser on your own computer, not in WeChat. Save it and do not share it:\n${link}`,
      )
    : bilingual(
        '请用电脑打开您的专用链接。还没有收到，或者找不到了，请告诉我。',
        'Open your personal link on your computer. Let me know if you cannot find it.',
      );

  return bilingual(
    `${name}，您好！您是“${title}”的钥匙保管人，保管手机票的开票钥匙。${TASKS[task].zh}${call?.zh ?? ''}\n${linkInstructions.zh}`,
    `Hello ${name}! You are a trustee of “${title}”. ${TASKS[task].en}${call?.en ?? ''}\n${linkInstructions.en}`,
  );
}
