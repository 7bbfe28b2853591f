/** Checks a full record with every verifier that is available. */
import { expectToolToAgree, hasIndependentTool, unzip, verifyRecord } from './bundle.ts';
import type { Json } from './program.ts';

/** Returns the report of `yepiao verify --json`. */
export function expectVerified(record: Uint8Array): Json {
  const zip = Buffer.from(record);
  const files = new Map([...unzip(zip), ['full-record.zip', zip]]);

  if (hasIndependentTool) expectToolToAgree(files);
  return verifyRecord(files);
}
