/** Where a trustee stands, in the same words for trustees and chair. */
import { said } from '../audit/said.ts';

/** First what is owed: a round of the ceremony, or the part in a stage of the count. */
export const STANDINGS = {
  1: said('还没有做钥匙', 'has no key yet'),
  2: said('还没有和大家核对', 'has not compared with the others'),
  3: said('还差一步，钥匙要开着', 'one step is left, with the key open'),
  signing: said('还没有签名', 'has not signed'),
  decrypting: said('还没有开票', 'has not decrypted the totals'),
  given: said('✓ 这一步做完了', '✓ has done this step'),
  signed: said('✓ 签了名', '✓ has signed'),
  shared: said('✓ 开了票', '✓ has decrypted the totals'),
  spared: said('人数够了，不用来', 'is not needed any more'),
};
