/** Defines and reads the files allowed in `evidence.zip`. */
import { hex, textOf } from '../../crypto/bytes.ts';
import { Fault } from '../../crypto/fault.ts';
import { digestOfText } from '../../crypto/hash.ts';
import { Note, type NoteKey } from '../../crypto/log/note.ts';
import type { Source } from '../input.ts';
import { digestText, oneOf, readCanonical, wholeNumber, type DigestText } from '../json.ts';
import { Container, NotAZip } from '../zip/container.ts';
import { EvidenceError } from './fault.ts';
import { orNull } from './list.ts';

export const INDEX = 'evidence.json';
export const SEAL = 'evidence.txt';
export const README = 'README.txt';
export const LEAVES = 'board/leaves.jsonl';
export const CHECKPOINT = 'board/checkpoint.txt';
export const ENTRY = 'entry.json';
export const OPENING = 'list/opening.json';
export const HASHES = 'list/hashes.txt';
export const END = 'list/end.txt';
export const WORDING = 'list/text.json';
export const LINES = 'list/lines.jsonl';
export const VOTERS = 'list/voters.json';
export const TABLE = 'list/table.csv';
export const END_STAMP = 'stamps/end.tsr';
export const BOARD_STAMP = /^stamps\/board-(0|[1-9]\d*)\.tsr$/;
export const ATTACHMENT = /^named\/[a-z0-9][a-z0-9.-]{0,79}$/;

const MIB = 2 ** 20;
const LIMITS = new Map<string, number>([
  ...[INDEX, SEAL, README, CHECKPOINT, ENTRY, OPENING, END, WORDING, END_STAMP].map((name) => [name, MIB] as const),
  ...[LEAVES, VOTERS, TABLE].map((name) => [name, 64 * MIB] as const),
  [HASHES, 128 * MIB],
  [LINES, 256 * MIB],
]);

const findLimit = (name: string): number | undefined =>
  ATTACHMENT.test(name) ? 64 * MIB : BOARD_STAMP.test(name) ? MIB : LIMITS.get(name);

/** Opens an evidence zip. Returns undefined for any other kind of file. */
export function openEvidenceContainer(source: Source): Container | undefined {
  try {
    const container = Container.open(source, findLimit);
    return container.lists(INDEX) ? container : undefined;
  } catch (error) {
    if (error instanceof NotAZip) return undefined;
    throw error;
  }
}

export type Index = ReturnType<typeof readIndex>;
export const readIndex = (bytes: Uint8Array) =>
  readCanonical(bytes, (reader) => {
    const fields = reader.fields(['entry', 'files', 'form', 'format', 'key', 'made_at']);
    oneOf('yepiao/evidence/v1')(fields.format);
    return {
      entry: orNull(fields.entry, wholeNumber),
      files: fields.files.map(digestText),
      form: oneOf('public', 'full')(fields.form),
      key: fields.key.text(),
      madeAt: wholeNumber(fields.made_at),
    };
  });

/**
 * The files of a container that passed step 1. Files are unpacked on each read to avoid holding all attachments in
 * memory.
 */
export class Files {
  readonly digests = new Map<string, DigestText>();
  private readonly container: Container;

  constructor(container: Container) {
    this.container = container;

    const unknown = [...container.listed].find((name) => findLimit(name) === undefined);
    if (unknown !== undefined) throw new EvidenceError('file_unknown', unknown);
    const [doubled] = container.doubled;
    if (doubled !== undefined) throw new EvidenceError('file_doubled', doubled);
    if (container.faults.length > 0) throw new EvidenceError('container');

    for (const name of container.names) {
      const finished = container.stream(name)?.finish();
      if (!finished || finished.fault) throw new EvidenceError('container', name);
      this.digests.set(name, finished.digest);
    }
  }

  /** The file names in alphabetical order. */
  get names(): string[] {
    return [...this.digests.keys()];
  }

  has(name: string): boolean {
    return this.digests.has(name);
  }

  /** Parses a file with `read`. If it throws a `Fault`, the file is reported as `malformed`. */
  read<T>(name: string, read: (bytes: Uint8Array) => T): T {
    const bytes = this.container.stream(name)?.undigested.take(Number.MAX_SAFE_INTEGER);
    if (!bytes) throw new EvidenceError('file_missing', name);

    try {
      return read(bytes);
    } catch (error) {
      throw error instanceof Fault ? new EvidenceError('malformed', name) : error;
    }
  }

  /** Checks that a note is signed by `key` and no other key, then parses its text with `read`. */
  readNote<T>(name: string, key: NoteKey, read: (text: string, digest: DigestText) => T): T {
    return this.read(name, (bytes) => {
      const note = Note.parse(bytes);
      const signatures = (textOf(bytes) ?? '').slice(note.text.length).trim().split('\n');

      try {
        note.verifyBy(key);
      } catch {
        throw new EvidenceError('signature', name);
      }
      if (signatures.length > 1) throw new EvidenceError('signature', name);

      return read(note.text, hex(digestOfText(note.text)));
    });
  }
}
