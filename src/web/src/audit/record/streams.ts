/** The long files of a record: read line by line, or compared with what an audit writes again. */
import type { Input } from '../input.ts';
import { said, type Said } from '../said.ts';

/** Bytes of a leaf of the log at most, and at least: millions of shorter lines would only fill the memory. */
export const MAX_LEAF = 1 << 16;
export const MIN_LEAF = 64;
/** Bytes that are asked for at once. */
const PIECE = 1 << 16;

/** Lines that each end with a line feed. */
export class Lines {
  private readonly input: Input;
  /** The most bytes of a line, its end included. */
  private readonly limit: number;
  private rest: Uint8Array = new Uint8Array();
  private ended = false;

  constructor(input: Input, limit: number) {
    this.input = input;
    this.limit = limit + 1;
  }

  /** The next line without its end; none at the end; `'bad'` where a line is too long or the last one has no line feed. */
  next(): Uint8Array | 'bad' | undefined {
    for (let searched = 0; ; ) {
      const feed = this.rest.indexOf(0x0a, searched);
      if (feed >= 0 && feed < this.limit) {
        const line = this.rest.slice(0, feed);
        this.rest = this.rest.subarray(feed + 1);
        return line;
      }
      if (this.rest.length >= this.limit) return 'bad';
      searched = this.rest.length;
      const piece = this.ended ? new Uint8Array() : this.input.take(PIECE);
      this.ended = piece.length === 0;
      if (this.ended) return this.rest.length > 0 ? 'bad' : undefined;
      const joined = new Uint8Array(this.rest.length + piece.length);
      joined.set(this.rest);
      joined.set(piece, this.rest.length);
      this.rest = joined;
    }
  }
}

/** What is wrong where {@link Lines.next} gives `'bad'`. */
export const badLine = (number: number): Said =>
  said(`第 ${number} 行太长，或没有换行结尾`, `line ${number}: too long, or not ended by a line feed`);

/** Takes what is written and compares it with a file. */
export class Compare {
  private readonly original: Input;
  /** Bytes found equal. */
  private same = 0;
  /** Whether a byte was not, or the file ended. */
  private differs = false;

  constructor(original: Input) {
    this.original = original;
  }

  write(bytes: Uint8Array): void {
    if (this.differs) return;
    const found = this.original.take(bytes.length);
    let same = 0;
    while (same < found.length && found[same] === bytes[same]) same += 1;
    this.same += same;
    this.differs = same < bytes.length;
  }

  /** The first byte that is not the file's, if there is one. The file may go on. */
  get difference(): number | undefined {
    return this.differs ? this.same : undefined;
  }

  /** As {@link difference}, but the file must end as well. */
  wholeDifference(): number | undefined {
    return this.differs || this.original.take(1).length > 0 ? this.same : undefined;
  }
}
