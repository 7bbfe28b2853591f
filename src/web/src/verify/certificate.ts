/**
 * Handles a signed tally opened without its record. It cannot be verified, since it contains neither ballots nor a key.
 */
import { APPROVALS } from '../audit/record/files.ts';
import { fromBase64url, hex, textOf } from '../crypto/bytes.ts';
import { digestOfText } from '../crypto/hash.ts';
import { claimsPurpose } from '../crypto/jws.ts';
import { bilingual, type Bilingual } from '../i18n/text.ts';
import { groupDigits } from './sheet/sheet.ts';

const MAX_HEADER = 256;
const MAX_CERTIFICATE = 8 << 20;

export async function isCertificate(file: Blob): Promise<boolean> {
  const start = await file.slice(0, MAX_HEADER).text();
  return (
    file.size <= MAX_CERTIFICATE && (claimsPurpose('certificate', start) || claimsPurpose('public-certificate', start))
  );
}

/** The result code is the digest of the public certificate, so that of its exact copy would match no report. */
function isExactCopy(certificate: string): boolean {
  const [, payload = ''] = certificate.split('.', 2);
  const text = textOf(fromBase64url(payload) ?? new Uint8Array()) ?? '';
  return claimsPurpose('certificate', certificate) && text.includes(`"${APPROVALS}":`);
}

export async function explainCertificate(file: Blob): Promise<Bilingual> {
  const certificate = (await file.text()).trimEnd();
  if (isExactCopy(certificate)) {
    return bilingual(
      '这是带精确面积的计票结果，里面没有选票，不能重算，所以没有核对它。请核对完整档案（full-record.zip）。',
      'This signed tally has exact areas but no ballots to recount, so it was not checked. Verify the full record (full-record.zip).',
    );
  }

  const code = groupDigits(hex(digestOfText(certificate)));
  return bilingual(
    `这是签名的计票结果，里面没有选票，不能重算，所以没有核对它。请核对选举档案（record.zip），再看核验报告里的结果校验码是不是 ${code}。`,
    `A signed tally has no ballots to recount, so it was not checked. Verify the record (record.zip), and check that the printed report’s result code is ${code}.`,
  );
}
