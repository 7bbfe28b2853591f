/**
 * Signed documents of the service, the certificate and the sheet of the paper ballots: compact JWS (RFC 7515) of canonical JSON,
 * by Ed25519 (RFC 8037), in one form only (protocol.md Part I sections 13 and 14).
 *
 * Nothing in a header is believed: for a purpose and a key there is exactly one,
 * `{"alg":"EdDSA","kid":"<RFC 7638 thumbprint of the key>","typ":"yepiao-certificate-v1+jws"}`, and a document with any other
 * bytes in its place is refused. The key comes from the opening.
 */
import { base64url, fromBase64url, textOf, utf8 } from './bytes.ts';
import type { VerifyingKey } from './ed25519.ts';
import type { Detail } from './fault-detail.ts';
import { Fault } from './fault.ts';
import { digestOfText } from './hash.ts';
import { readSorted, writeSorted, type Json } from './json.ts';

const MIB = 2 ** 20;

/**
 * Each kind of document, with the name in its `typ` and its maximum length in bytes (protocol.md Part I sections 13 and
 * 22). The tally sheets have their own key, and all others share the certificate's.
 */
const PURPOSES = {
  certificate: { name: 'certificate-v1', most: 64 * MIB },
  paper: { name: 'paper-v1', most: 2 * MIB },
  supplement: { name: 'supplement-v1', most: MIB / 4 },
  'public-certificate': { name: 'certificate-v2', most: 64 * MIB },
  'public-paper': { name: 'paper-v2', most: 2 * MIB },
  'public-supplement': { name: 'supplement-v2', most: MIB / 4 },
  facts: { name: 'facts-v1', most: MIB / 4 },
  approvals: { name: 'approvals-v1', most: 32 * MIB },
} as const;

export type Purpose = keyof typeof PURPOSES;

const typeOf = (purpose: Purpose): string => `yepiao-${PURPOSES[purpose].name}+jws`;

/** Whether a document's header claims this purpose. It verifies nothing, and needs only the start of the document. */
export function claimsPurpose(purpose: Purpose, text: string): boolean {
  const [header = ''] = text.split('.', 1);
  return textOf(fromBase64url(header) ?? new Uint8Array())?.includes(`"typ":"${typeOf(purpose)}"`) ?? false;
}

/** A key's name, `kid`: the thumbprint of RFC 7638 of its JWK. */
export const keyId = (key: VerifyingKey): string =>
  base64url(digestOfText(writeSorted({ crv: 'Ed25519', kty: 'OKP', x: base64url(key.bytes) })));

/** The payload of a document of this purpose signed with this key. The signature is verified before the payload is looked at. */
export const openJws = (purpose: Purpose, key: VerifyingKey, bytes: Uint8Array): Json =>
  readSorted(jwsPayload(purpose, key, bytes));

/** The bytes that {@link openJws} reads, for who only compares them. */
export function jwsPayload(purpose: Purpose, key: VerifyingKey, bytes: Uint8Array): Uint8Array {
  const refuse = (what: string, detail: Detail): never => {
    throw new Fault('jws', what, detail);
  };
  const { most } = PURPOSES[purpose];
  if (bytes.length > most) refuse(`longer than ${most} bytes`, ['tooLong', most]);
  const parts = textOf(bytes)?.split('.') ?? [];
  const [header, payload, signature] = parts;
  if (header === undefined || payload === undefined || signature === undefined || parts.length > 3) {
    return refuse('expected three parts separated by dots', ['jwsLayout']);
  }
  const only = { alg: 'EdDSA', kid: keyId(key), typ: typeOf(purpose) } as const;
  if (header !== base64url(utf8(writeSorted(only)))) {
    const member = memberThatDiffers(header, only);
    refuse(`the header does not match this purpose and key (${member})`, ['jwsHeader', member]);
  }
  const signed = fromBase64url(signature) ?? refuse('signature: not canonical base64url without padding', ['jwsEncoding', 'signature']);
  if (!key.verify(utf8(`${header}.${payload}`), signed)) refuse('the signature is invalid', ['jwsSignature']);
  return fromBase64url(payload) ?? refuse('payload: not canonical base64url without padding', ['jwsEncoding', 'payload']);
}

/** In which member another header differs: `kid` if it is signed with another key. `.` for more, less, or another spelling. */
function memberThatDiffers(header: string, only: Readonly<Record<'alg' | 'typ' | 'kid', string>>): string {
  let found: unknown;
  try {
    found = JSON.parse(textOf(fromBase64url(header) ?? new Uint8Array()) ?? '');
  } catch {
    return '.';
  }
  const members = typeof found === 'object' && found !== null ? new Map<string, unknown>(Object.entries(found)) : new Map<string, unknown>();
  const names = ['alg', 'typ', 'kid'] as const;
  if (!names.every((name) => typeof members.get(name) === 'string')) return '.';
  return names.find((name) => members.get(name) !== only[name]) ?? '.';
}
