/**
 * Reads RFC 3161 timestamps, in which an authority certifies that a digest existed at a given time. The authority's
 * signature is not checked, because that requires its root certificate.
 */
import { hex } from '../crypto/bytes.ts';
import { bilingual, type Bilingual } from '../i18n/text.ts';
import type { DigestText } from './json.ts';

export interface Stamp {
  readonly digest: DigestText;
  /** The authority's time in Unix milliseconds, truncated to whole seconds. */
  readonly time: number;
}

export type StampFault = 'form' | 'not_granted' | 'other_digest';

export const STAMP_FAULTS: Readonly<Record<StampFault, Bilingual>> = {
  form: bilingual('不是时间戳文件（RFC 3161，DER）', 'not a DER-encoded RFC 3161 timestamp'),
  not_granted: bilingual('时间戳机构没有签发这个时间戳', 'the authority did not grant the timestamp'),
  other_digest: bilingual('这个时间戳是给别的内容盖的', 'the timestamp is for another digest'),
};

/** The caveat shown next to every timestamp. */
export const STAMP_UNCHECKED = bilingual('没有检查时间戳机构的签名', 'the authority’s signature was not checked');

const MAX_BYTES = 64 * 1024;
const TAGS = {
  integer: 0x02,
  octets: 0x04,
  identifier: 0x06,
  time: 0x18,
  sequence: 0x30,
  set: 0x31,
  explicit: 0xa0,
} as const;
const SIGNED_DATA = '2a864886f70d010702';
const TST_INFO = '2a864886f70d0109100104';
const SHA_256 = '608648016503040201';

/** A reader for consecutive DER values. */
class Der {
  /** The unread bytes. */
  rest: Uint8Array;

  constructor(bytes: Uint8Array) {
    this.rest = bytes;
  }

  /** Consumes the next value and returns its content, or undefined if it has a different tag or is truncated. */
  take(tag: keyof typeof TAGS): Der | undefined {
    const [found, first = 0x80] = this.rest;
    if (found !== TAGS[tag] || first === 0x80 || first > 0x82) return undefined;

    const start = first < 0x80 ? 2 : 2 + first - 0x80;
    const end =
      start + (first < 0x80 ? first : this.rest.subarray(2, start).reduce((length, byte) => length * 256 + byte, 0));
    if (end > this.rest.length) return undefined;

    const content = new Der(this.rest.subarray(start, end));
    this.rest = this.rest.subarray(end);
    return content;
  }

  takeHex(tag: keyof typeof TAGS): string | undefined {
    const content = this.take(tag);
    return content && hex(content.rest);
  }

  /** Takes a `ContentInfo` (RFC 5652) of this type, and returns its content. */
  takeContent(type: string): Der | undefined {
    const info = this.take('sequence');
    return info?.takeHex('identifier') === type ? info.take('explicit') : undefined;
  }
}

/** Reads a `TimeStampResp`. Any hash function other than SHA-256 is reported as `other_digest`. */
export function readStamp(reply: Uint8Array): Stamp | StampFault {
  const whole = new Der(reply);
  const response = whole.take('sequence');
  const status = response?.take('sequence')?.takeHex('integer');
  if (!response || status === undefined || reply.length > MAX_BYTES || whole.rest.length > 0) return 'form';
  if (status !== '00' && status !== '01') return 'not_granted';

  const signedData = response.takeContent(SIGNED_DATA)?.take('sequence');
  if (!signedData?.take('integer') || !signedData.take('set')) return 'form';

  const info = signedData.takeContent(TST_INFO)?.take('octets')?.take('sequence');
  // The version and the authority's policy come first, and the serial number before the time.
  if (!info?.take('integer') || !info.take('identifier')) return 'form';

  const imprint = info.take('sequence');
  const algorithm = imprint?.take('sequence')?.takeHex('identifier');
  const digest = imprint?.takeHex('octets');
  const time = info.take('integer') ? readTime(info.take('time')?.rest) : undefined;
  if (algorithm === undefined || digest === undefined || time === undefined) return 'form';

  return algorithm === SHA_256 && digest.length === 64 ? { digest, time } : 'other_digest';
}

/** Reads a reply and checks that it covers the given digest. */
export function openStamp(reply: Uint8Array, digest: DigestText): Stamp | StampFault {
  const stamp = readStamp(reply);
  return typeof stamp === 'string' || stamp.digest === digest ? stamp : 'other_digest';
}

/** Parses `YYYYMMDDhhmmss[.s…]Z`. Times before 1970 are rejected. */
function readTime(bytes: Uint8Array | undefined): number | undefined {
  const text = Array.from(bytes ?? [], (byte) => String.fromCharCode(byte)).join('');
  if (!/^\d{14}(?:\.\d+)?Z$/.test(text)) return undefined;

  const iso = text.slice(0, 14).replace(/(....)(..)(..)(..)(..)(..)/, '$1-$2-$3T$4:$5:$6.000Z');
  const time = Date.parse(iso);
  // `Date` turns 30 February into March.
  return time >= 0 && new Date(time).toISOString() === iso ? time : undefined;
}

/**
 * Builds the command that verifies the authority's signature. It passes `-attime` because the certificate may have
 * expired since.
 */
export function toOpensslCommand({ digest, time }: Stamp, file: string): string {
  // The file name is untrusted, and the user will paste this command into a shell.
  const name = /^(?!-)[\w./-]+$/.test(file) ? file : 'STAMP.tsr';
  return `openssl ts -verify -in ${name} -digest ${digest} -attime ${time / 1000} -CAfile ROOT.pem`;
}
