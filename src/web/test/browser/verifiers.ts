/** Checks a record with every verifier that is available. */
import { expectToolToAgree, hasIndependentTool, unzip, verifyRecord } from './bundle.ts';
import type { Json } from './program.ts';

/** The binary of an earlier release, which must accept today's records too. */
const OLDER_VERIFIER = process.env['YEPIAO_OLDER_VERIFIER'];

/** Returns the report of `yepiao verify --json`. */
export function expectVerified(record: Uint8Array): Json {
  const zip = Buffer.from(record);
  const files = new Map([...unzip(zip), ['record.zip', zip]]);

  if (hasIndependentTool) expectToolToAgree(files);
  if (OLDER_VERIFIER) verifyRecord(files, OLDER_VERIFIER);
  return verifyRecord(files);
}
