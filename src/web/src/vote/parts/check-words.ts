/** Text for the screen on which a second phone checks the encryption. */
import { bilingual } from '../../i18n/text.ts';

export const TEXTS = {
  title: bilingual('检查加密', 'Check the encryption'),
  how: bilingual(
    '请用另一部手机扫这个码。它会重新加密一遍，看封进去的是不是您的选择，加密核对码是不是下面这个。',
    'Scan this code with another phone. It repeats the encryption to check your choices against the fingerprint below.',
  ),
  fingerprint: bilingual('加密核对码：', 'Fingerprint:'),
  secret: bilingual(
    '这个码里有您的选择，只给您信任的人看。',
    'This code reveals your choices. Show it only to someone you trust.',
  ),
  never: bilingual(
    '检查过的选票不会投出。回去会重新加密一张。',
    'A checked ballot is never cast. Going back makes a new one.',
  ),
  back: bilingual('回去投票', 'Back to voting'),
  label: bilingual('检查码，通往核对页', 'QR code for the verification page'),
} as const;

// The files in eslint.older.txt import this name.
export { TEXTS as T };
