/** Status labels for trustees, shared by the trustee's page and the staff console. */
import { said } from '../audit/said.ts';

/** Pending actions come first, keyed by ceremony round or counting stage. */
export const STANDINGS = {
  1: said('还没有做钥匙', 'has no key yet'),
  2: said('还没有和大家核对', 'has not compared codes yet'),
  3: said('还差一步，钥匙要开着', 'needs to open their key for the last step'),
  signing: said('还没有签名', 'has not signed'),
  decrypting: said('还没有开票', 'has not decrypted the totals'),
  given: said('✓ 这一步做完了', '✓ has done this step'),
  signed: said('✓ 签了名', '✓ has signed'),
  shared: said('✓ 开了票', '✓ has decrypted the totals'),
  spared: said('人数够了，不用来', 'is not needed any more'),
};
