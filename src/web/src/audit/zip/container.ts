/**
 * The container `record.zip`: a plain zip (PKWARE APPNOTE 6.3) in which every byte belongs to a file (protocol.md Part I section 17).
 *
 * Why a reader of its own: programs disagree on what a crafted zip holds (two names alike, a header that contradicts the directory,
 * bytes that no entry claims), and a record that shows one thing to the auditor and another to the court is worse than none. A
 * general library picks one of the readings; here each is refused.
 *
 * What common tools add when a record is zipped again is accepted, as long as it cannot change the content. So is an unpacked folder.
 */
import { utf8 } from '../../crypto/bytes.ts';
import { cutSource, type Source, type UnpackedFile } from '../input.ts';
import { at, said, shown, type Said } from '../said.ts';
import { EntryStream } from './entry.ts';
import { DEFLATED, EXTRA_FAULT, listHeaderFaults, LOCAL_LENGTH, readCentral, readLocal, STORED, view, type Central } from './headers.ts';
import { assignRoles, decodePath, foldPath, MAX_ENTRIES, type Role } from './paths.ts';

/** The most bytes in all files together: 16 GiB. */
const MAX_TOTAL = 16 * 2 ** 30;
/** The most bytes that one byte of the container may unpack to, and bytes of a file that count for no ratio. */
const RATIO = 100;
const RATIO_FREE = 2 ** 16;
/** The longest directory that is read, and the longest comment a zip can have. */
const MAX_DIRECTORY = 2 ** 16;
const MAX_COMMENT = 2 ** 16;

const END_LENGTH = 22;
/** The most bytes of a file such as `.DS_Store`. */
const MAX_METADATA = 2 ** 20;

/** Why there is nothing to check. */
export class NotAZip extends Error {}

/** A file that can be read. */
interface File {
  readonly data: number;
  readonly packed: number;
  readonly size: number;
  readonly crc: number | undefined;
  readonly deflated: boolean;
}

/** An entry of a zip or folder whose name and size have not been checked yet. */
interface Candidate {
  readonly path: Uint8Array;
  readonly role: Role;
  readonly file: File;
  readonly headerFaults?: readonly Said[];
  readonly positionFault?: Said | undefined;
}

type Limit = (name: string) => number | undefined;

export class Container {
  private readonly source: Source;
  private readonly files = new Map<string, File>();
  private readonly listedNames = new Set<string>();
  private readonly seenPaths = new Set<string>();
  /** What is wrong with the structure and the headers. What is wrong with a file's bytes, its stream knows. */
  readonly faults: Said[] = [];
  /** Names that the directory has more than once. */
  readonly doubled: string[] = [];

  private constructor(source: Source) {
    this.source = source;
  }

  /**
   * Reads the directory. Everything that is wrong is noted; whatever can be read in spite of it, can be read. `limitOf` tells how
   * many bytes a file of a name may have; `undefined`: there is no file of this name.
   */
  static open(source: Source, limitOf: (name: string) => number | undefined): Container {
    if (source.listing) return Container.openUnpacked(source, source.listing, limitOf);
    const found = findEnd(source);
    if (!found) throw new NotAZip();
    const { end, at: position } = found;
    const container = new Container(source);
    const behind = source.size - position - END_LENGTH;
    if (behind > 0) container.faults.push(said(`目录后面还有 ${behind} 字节`, `found ${behind} extra bytes after the end of the directory`));
    const start = position - end.directorySize;
    if (start < 0 || end.directorySize > MAX_DIRECTORY) throw new NotAZip();
    if (!end.oneDisk || end.directoryOffset !== start) container.faults.push(END);
    const entries = readDirectory(source.read(start, end.directorySize), end.entries, container.faults);
    if (!entries) throw new NotAZip();
    container.checkEntries(entries, start, limitOf);
    return container;
  }

  private static openUnpacked(source: Source, listing: readonly UnpackedFile[], limitOf: Limit): Container {
    const container = new Container(source);
    if (listing.length > MAX_ENTRIES) container.faults.push(TOO_MANY);

    let total = 0;
    assignRoles(listing.slice(0, MAX_ENTRIES).map(({ path }) => utf8(path))).forEach((role, index) => {
      const { path, size } = listing[index] as UnpackedFile;
      const file = { data: total, packed: size, size, crc: undefined, deflated: false };
      container.admit({ path: utf8(path), role, file }, limitOf);
      total += size;
    });
    container.checkTotal(total);
    return container;
  }

  /** Whether the directory has an entry of this name, readable or not. */
  lists(name: string): boolean {
    return this.listedNames.has(name);
  }

  /** All names, also of entries that cannot be read. */
  get listed(): Iterable<string> {
    return this.listedNames;
  }

  /** The names of the files that can be read. */
  get names(): string[] {
    return [...this.files.keys()].sort();
  }

  /** Bytes of a file by its header. */
  size(name: string): number {
    return this.files.get(name)?.size ?? 0;
  }

  /** A file to be read piece by piece. */
  stream(name: string): EntryStream | undefined {
    const file = this.files.get(name);
    return file && this.streamFile(file);
  }

  private streamFile(file: File): EntryStream {
    return new EntryStream(cutSource(this.source, file.data, file.packed), file.deflated, file.size, file.crc);
  }

  private checkEntries(entries: Central[], directory: number, limitOf: (name: string) => number | undefined): void {
    // By place, so that gaps show; a name that stands twice is read where it stands first.
    entries.sort((a, b) => a.offset - b.offset);
    const locals = entries.map((entry) => readLocal(this.source, entry));

    // A reader may take the paths from any of three places, and must find the same files.
    const roles = assignRoles(entries.map(({ name }) => name));
    const otherReadings = [entries, locals].map((headers) =>
      assignRoles(entries.map(({ name }, index) => headers[index]?.fields?.unicodePath ?? name)),
    );

    let [position, total] = [0, 0];
    entries.forEach((entry, index) => {
      const role = roles[index] as Role;
      const headerFaults = listHeaderFaults(entry, role);
      if (otherReadings.some((other) => other[index]?.kind !== role.kind || other[index]?.name !== role.name)) headerFaults.push(EXTRA_FAULT);

      const { packed, size, offset, crc } = entry;
      const local = locals[index];
      const data = local?.data ?? offset + LOCAL_LENGTH + entry.name.length + entry.extra;
      const end = local?.end ?? data + packed;
      let positionFault: Said | undefined;
      if (offset < position || end > directory) {
        positionFault = said('与别的文件或目录占着同样的字节', 'overlaps another entry or the directory');
      } else if (!local) {
        positionFault = said('文件前面的说明与目录不一致', 'the local file header does not match the directory');
      }

      if (offset > position) this.faults.push(gap(position, offset - position));
      position = Math.max(position, end);
      total += size;

      const file = { data, packed, size, crc, deflated: entry.method === DEFLATED };
      this.admit({ path: entry.name, role, file, headerFaults, positionFault }, limitOf);
    });
    if (directory > position) this.faults.push(gap(position, directory - position));
    this.checkTotal(total);
  }

  /** Makes a file readable, or records why it is refused. */
  private admit({ path, role, file, headerFaults = [], positionFault }: Candidate, limitOf: Limit): void {
    const folded = foldPath(path);
    const twice = this.seenPaths.has(folded) ? said('同名的文件有两个（大小写不同也算）', 'duplicate file name') : undefined;
    this.seenPaths.add(folded);
    const found = [...headerFaults, twice, findSizeFault(role, file, limitOf), positionFault].flatMap((fault) => fault ?? []);

    if (role.kind !== 'content' && found.length === 0) {
      // No audit reads this entry, and its packed bytes could hide another one.
      const { fault } = this.streamFile(file).finish();
      if (!fault) return;
      found.push(fault);
    }

    const name = role.name ?? decodePath(path);
    if (this.listedNames.has(name)) this.doubled.push(name);
    this.listedNames.add(name);
    if (found.length === 0) this.files.set(name, file);
    this.faults.push(...found.map((fault) => at(shown(name), shown(name), fault)));
  }

  private checkTotal(total: number): void {
    if (total > MAX_TOTAL) {
      this.faults.push(
        said(`所有文件合计 ${total} 字节，太大`, `the files total ${total} bytes, but the limit is ${MAX_TOTAL}`),
      );
      this.files.clear();
    }
  }
}

/** The longest directory of a zip around a record, which may hold thousands of photos. */
const MAX_OUTER_DIRECTORY = 2 ** 24;

/** A file that any zip holds unpacked. Nothing of that zip is checked: what is found has to stand by itself. */
export function findStored(source: Source, name: string): Source | undefined {
  const end = findEnd(source)?.end;
  if (!end || end.directorySize > MAX_OUTER_DIRECTORY || end.directoryOffset + end.directorySize > source.size) return undefined;
  let rest = source.read(end.directoryOffset, end.directorySize);
  for (let read = readCentral(rest); read; read = readCentral(rest)) {
    const { method, offset, packed } = read.entry;
    if (method === STORED && new TextDecoder().decode(read.entry.name) === name && offset + LOCAL_LENGTH <= source.size) {
      const header = view(source.read(offset, LOCAL_LENGTH));
      const data = offset + LOCAL_LENGTH + header.getUint16(26, true) + header.getUint16(28, true);
      return data + packed <= source.size ? cutSource(source, data, packed) : undefined;
    }
    rest = rest.subarray(read.length);
  }
  return undefined;
}

const TOO_MANY = said('文件太多', `more than ${MAX_ENTRIES} entries`);
const END = said('目录的位置或长度与实际不符', "the end record does not match the directory's offset and size");

const gap = (offset: number, bytes: number): Said =>
  said(`字节 ${offset}：有 ${bytes} 字节不属于任何文件`, `byte ${offset}: ${bytes} bytes do not belong to any file`);

/** Checks that an entry with this role may exist, and may be this large. */
function findSizeFault(role: Role, { packed, size }: File, limitOf: Limit): Said | undefined {
  if (role.kind === 'unsafe') return said('文件名暗藏路径，解压时会写到别处', 'the file name is an unsafe path');
  const limit = role.kind === 'content' ? limitOf(role.name) : role.kind === 'folder' ? 0 : MAX_METADATA;
  if (limit === undefined) return said('选举档案里没有这种文件', 'this file does not belong in a record');
  if (size > limit) return said(`${size} 字节，超过了上限 ${limit}`, `the file is ${size} bytes, but the limit is ${limit}`);
  if (size > packed * RATIO + RATIO_FREE) return said(`${packed} 字节解压成 ${size} 字节：压缩炸弹`, `possible zip bomb: ${packed} bytes expand to ${size}`);
  return undefined;
}

interface EndRecord {
  readonly oneDisk: boolean;
  readonly entries: number;
  readonly directorySize: number;
  readonly directoryOffset: number;
}

/** The last end record whose comment does not reach beyond the end, and where it stands. */
function findEnd(source: Source): { readonly end: EndRecord; readonly at: number } | undefined {
  const tail = Math.min(source.size, MAX_COMMENT + END_LENGTH);
  const start = source.size - tail;
  const bytes = source.read(start, tail);
  if (bytes.length < END_LENGTH) return undefined;
  const data = view(bytes);
  for (let position = bytes.length - END_LENGTH; position >= 0; position -= 1) {
    if (data.getUint32(position, true) !== 0x06054b50) continue;
    const [disk, directoryDisk, here, entries, comment] = [4, 6, 8, 10, 20].map((field) =>
      data.getUint16(position + field, true),
    ) as [number, number, number, number, number];
    if (comment > bytes.length - position - END_LENGTH) continue;
    const end = {
      oneDisk: disk === 0 && directoryDisk === 0 && here === entries,
      entries,
      directorySize: data.getUint32(position + 12, true),
      directoryOffset: data.getUint32(position + 16, true),
    };
    return { end, at: start + position };
  }
  return undefined;
}

/** The entries of the directory; none if not even the first can be read. */
function readDirectory(bytes: Uint8Array, entries: number, faults: Said[]): Central[] | undefined {
  const found: Central[] = [];
  for (let from = 0; from < bytes.length; ) {
    const read = readCentral(bytes.subarray(from));
    if (!read && found.length === 0) return undefined;
    if (!read || found.length >= MAX_ENTRIES) {
      faults.push(read ? TOO_MANY : END);
      return found;
    }
    found.push(read.entry);
    from += read.length;
  }
  if (entries !== found.length) faults.push(END);
  return found;
}
