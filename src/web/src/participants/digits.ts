/** The digits that trustees compare by telephone (protocol.md Part I, 7). */
import type { DigestText } from '../audit/json.ts';
import { hex } from '../crypto/bytes.ts';
import { digestOfText } from '../crypto/hash.ts';

export const digestOf = (text: string): DigestText => hex(digestOfText(text));

/** The first 16 bytes as 13 groups of three digits. */
export const spokenGroups = (digest: DigestText): string[] => BigInt(`0x${digest.slice(0, 32)}`).toString().padStart(39, '0').match(/.../g) ?? [];

/** The groups in what somebody typed. Chinese keyboards write wide digits. */
export const typedGroups = (typed: string): string[] => typed.normalize('NFKC').replace(/\D/g, '').match(/.{1,3}/g) ?? [];
