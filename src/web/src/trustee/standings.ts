/** Status labels for trustees, shared by the trustee's page and the staff console. */
import { bilingual } from '../i18n/text.ts';

/** Pending actions come first, keyed by ceremony round or counting stage. */
export const STANDINGS = {
  1: bilingual('还没有做钥匙', 'has no key yet'),
  2: bilingual('还没有和大家核对', 'has not compared codes yet'),
  3: bilingual('还差一步，钥匙要开着', 'needs to open their key for the last step'),
  signing: bilingual('还没有签名', 'has not signed'),
  decrypting: bilingual('还没有开票', 'has not decrypted the totals'),
  given: bilingual('✓ 这一步做完了', '✓ has done this step'),
  signed: bilingual('✓ 签了名', '✓ has signed'),
  shared: bilingual('✓ 开了票', '✓ has decrypted the totals'),
  spared: bilingual('人数够了，不用来', 'is not needed any more'),
};
