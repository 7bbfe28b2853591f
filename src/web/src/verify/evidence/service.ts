/** Asks the server for a receipt's status. This is only needed until a public evidence file exists. */
import { findSignatureFault, judgeReceipt, type KeptNote, type KeptOutcome } from '../../audit/evidence/kept.ts';
import { formatFingerprint } from '../../audit/evidence/notes.ts';
import type { Schema } from '../../base/query.ts';
import { base64url, utf8 } from '../../crypto/bytes.ts';
import type { EvidenceAddress } from '../address.ts';
import { toEstatePath } from '../service.ts';
import { isSingleFile } from '../work/start.ts';

export interface ReceiptStatus {
  readonly receipt: KeptNote;
  /** `gone` means that the server has no such consultation, and `erased` that its retention period has ended. */
  readonly outcome: KeptOutcome | 'gone' | 'erased';
  readonly fingerprint: string;
  readonly title?: string;
  readonly isRunning?: boolean;
  /** Whether another response from the same owner counts instead. */
  readonly isReplaced?: boolean;
}

async function queryService(
  receipt: Extract<KeptNote, { kind: 'receipt' }>,
): Promise<ReceiptStatus | EvidenceAddress | undefined> {
  const community = /^— \S*\/(\w[\w-]*) /m.exec(receipt.note)?.[1];
  if (community === undefined) return undefined;

  const get = (path: string, headers: HeadersInit = {}): Promise<Response> =>
    fetch(toEstatePath(community) + path, { credentials: 'omit', redirect: 'error', headers });
  const checkpoint = await get('/board/checkpoint');
  if (!checkpoint.ok) return undefined;

  const { key } = (await checkpoint.json()) as Schema<'BoardCheckpoint'>;
  const known = { receipt, fingerprint: formatFingerprint(key) };
  const fault = findSignatureFault(receipt, key);
  if (fault) return { ...known, outcome: fault };

  const response = await get('/receipt-status', { 'Yepiao-Secret': base64url(utf8(receipt.note)) });
  if (response.status === 404 || response.status === 410)
    return { ...known, outcome: response.status === 404 ? 'gone' : 'erased' };
  if (!response.ok) return undefined;

  const status = (await response.json()) as Schema<'ListReceiptStatus'>;
  if (status.has_public_file) return { estate: community, list: receipt.list };

  return {
    ...known,
    title: status.title,
    isReplaced: status.is_replaced ?? false,
    isRunning: status.state === 'open',
    outcome: judgeReceipt(receipt, status.opening, status.line, status.restores),
  };
}

/**
 * Returns the address of the evidence file, or the receipt's status if there is no file. Returns undefined if the
 * request fails.
 */
export async function fetchReceiptStatus(kept: KeptNote): Promise<ReceiptStatus | EvidenceAddress | undefined> {
  // There is no server to ask when the page is opened from disk or is offline.
  return kept.kind === 'receipt' && !isSingleFile ? await queryService(kept).catch(() => undefined) : undefined;
}
