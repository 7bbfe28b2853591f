/**
 * Handles a signed tally opened without its record. It cannot be verified, since it contains neither ballots nor a key.
 */
import { fromBase64url, hex, textOf } from '../crypto/bytes.ts';
import { digestOfText } from '../crypto/hash.ts';
import { bilingual, type Bilingual } from '../i18n/text.ts';
import { groupDigits } from './sheet/sheet.ts';

const MAX_HEADER = 256;
const MAX_CERTIFICATE = 8 << 20;

export async function isCertificate(file: Blob): Promise<boolean> {
  const [encoded = ''] = (await file.slice(0, MAX_HEADER).text()).split('.');
  const header = textOf(fromBase64url(encoded) ?? new Uint8Array()) ?? '';
  return file.size <= MAX_CERTIFICATE && header.includes('"typ":"yepiao-certificate-v1+jws"');
}

export async function explainCertificate(file: Blob): Promise<Bilingual> {
  const code = groupDigits(hex(digestOfText((await file.text()).trimEnd())));
  return bilingual(
    `这是签名的计票结果，里面没有选票，不能重算，所以没有核对它。请核对选举档案（record.zip），再看核验报告里的结果校验码是不是 ${code}。`,
    `A signed tally has no ballots to recount, so it was not checked. Verify the record (record.zip), and check that the printed report’s result code is ${code}.`,
  );
}
