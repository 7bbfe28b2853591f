/**
 * Reading one file out of a container: never more bytes than its header says, and digested on the way. What is wrong with it is
 * known at its end.
 */
import { hex } from '../../crypto/bytes.ts';
import { Hasher } from '../../crypto/hash.ts';
import { Pieces, type Input, type Source } from '../input.ts';
import type { DigestText } from '../json.ts';
import { said, type Said } from '../said.ts';
import { Crc } from './crc.ts';
import { Inflate, NotDeflate } from './inflate.ts';

/** A file that was read to its end. */
export interface Finished {
  readonly digest: DigestText;
  /** What is wrong with its bytes in the container. */
  readonly fault: Said | undefined;
}

/** Bytes of a stored file that are handed out at once. */
const PIECE = 1 << 20;

export class EntryStream implements Input {
  private readonly pieces: Pieces;
  private readonly hasher = new Hasher();
  private readonly crc = new Crc();
  /** A file in a folder has no checksum. */
  private readonly expected: number | undefined;
  private readonly packed: Source;
  /** `undefined` for a stored file. */
  private readonly inflate: Inflate | undefined;
  private stored = 0;
  /** Bytes that may still come by the header. */
  private left: number;
  private ended = false;
  private fault: Said | undefined;

  constructor(packed: Source, deflated: boolean, size: number, crc: number | undefined) {
    this.packed = packed;
    this.inflate = deflated ? new Inflate(packed) : undefined;
    this.left = size;
    this.expected = crc;
    this.pieces = new Pieces(() => this.next());
  }

  take(length: number): Uint8Array {
    const bytes = this.pieces.take(length);
    this.hasher.update(bytes);
    this.crc.update(bytes);
    return bytes;
  }

  /** The bytes without digest and CRC, for a file that another stream checks. */
  get undigested(): Input {
    return this.pieces;
  }

  /** All that is left. */
  takeAll(): Uint8Array {
    return this.take(Number.MAX_SAFE_INTEGER);
  }

  /** Reads what is left, and gives the digest of the whole and what is wrong with it in the container. */
  finish(): Finished {
    while (this.take(PIECE).length > 0);
    if (this.expected !== undefined && this.crc.sum !== this.expected) this.fault ??= said('内容与校验码不符', 'the contents do not match the CRC-32 in the header');
    return { digest: hex(this.hasher.finish()), fault: this.fault };
  }

  private next(): Uint8Array | undefined {
    if (this.ended) return undefined;
    const piece = this.unpack();
    if (!piece || piece.length > this.left || this.fault) {
      const rest = piece?.subarray(0, this.left) ?? new Uint8Array();
      const more = (piece?.length ?? 0) > this.left;
      this.left -= rest.length;
      this.end(more);
      return rest.length > 0 ? rest : undefined;
    }
    this.left -= piece.length;
    return piece;
  }

  private unpack(): Uint8Array | undefined {
    if (!this.inflate) {
      const piece = this.packed.read(this.stored, PIECE);
      this.stored += piece.length;
      return piece.length > 0 ? piece : undefined;
    }
    try {
      return this.inflate.next();
    } catch (error) {
      if (!(error instanceof NotDeflate)) throw error;
      this.fault = said('压缩的内容解不开', 'the data cannot be decompressed');
      return undefined;
    }
  }

  /** `more`: there is more than the header says. */
  private end(more: boolean): void {
    this.ended = true;
    if (this.fault) return;
    const consumed = this.inflate?.consumed ?? this.packed.size;
    if (more || this.left > 0) this.fault = said('长度与说明不符', 'the file size does not match its header');
    else if (consumed !== this.packed.size) {
      this.fault = said('压缩的内容后面藏着别的字节', 'extra bytes after the compressed data');
    }
  }
}
