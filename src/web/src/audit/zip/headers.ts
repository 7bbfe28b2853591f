/** Reads a zip entry's headers and checks that they are unambiguous. */
import { same } from '../../crypto/bytes.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import type { Source } from '../input.ts';
import { Crc } from './crc.ts';
import type { Role } from './paths.ts';

export const LOCAL_LENGTH = 30;
const CENTRAL_LENGTH = 46;
const DESCRIPTOR_LENGTH = 16;
/** The highest version that stored or deflated files need. */
const MAX_VERSION_NEEDED = 20;
export const STORED = 0;
export const DEFLATED = 8;

/** The flags for the compression level and UTF-8 names. */
const HARMLESS_FLAGS = 0x0806;
/** The flag that says that the checksum and the sizes follow the data. */
const HAS_DESCRIPTOR = 0x0008;
/** The extra fields that hold only times, owners or permissions, and the marker of Java's `jar`. */
const HARMLESS_FIELDS = [0x000a, 0x4453, 0x5455, 0x5855, 0x7855, 0x7875, 0xcafe];
/** The extra field with a second path in UTF-8, which some readers prefer to the first. */
const UNICODE_PATH = 0x7075;

const UNIX_FOLDER = 4;
const UNIX_FILE = 8;
const DOS_FOLDER = 0x10;

interface ExtraFields {
  readonly unicodePath: Uint8Array | undefined;
}

/** A central directory entry. */
export interface Central {
  readonly needed: number;
  readonly flags: number;
  readonly method: number;
  readonly crc: number;
  readonly packed: number;
  readonly size: number;
  readonly name: Uint8Array;
  /** The length of the extra fields. */
  readonly extra: number;
  /** Undefined if the extra fields are malformed or not allowed. */
  readonly fields: ExtraFields | undefined;
  readonly comment: number;
  readonly disk: number;
  /** The upper half is a Unix mode. */
  readonly attributes: number;
  /** Where the local header begins. */
  readonly offset: number;
  /** The version, flags, method and time, which the local header repeats. */
  readonly repeated: Uint8Array;
}

/** Where an entry's data is, according to a local header that agrees with the directory. */
export interface Local {
  readonly data: number;
  /** The first byte after the data and its descriptor. */
  readonly end: number;
  readonly fields: ExtraFields;
}

export const view = (bytes: Uint8Array): DataView => new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);

/** The field has a version, the checksum of the first path, and the second path. */
function parseUnicodePath(data: Uint8Array, name: Uint8Array): Uint8Array | undefined {
  const crc = new Crc();
  crc.update(name);
  return data.length >= 5 && data[0] === 1 && view(data).getUint32(1, true) === crc.sum ? data.slice(5) : undefined;
}

/** Returns undefined if a field is malformed or could change what a reader unpacks. */
function parseExtraFields(bytes: Uint8Array, name: Uint8Array): ExtraFields | undefined {
  let unicodePath: Uint8Array | undefined;
  let rest = bytes;
  while (rest.length > 0) {
    if (rest.length < 4) return undefined;
    const id = view(rest).getUint16(0, true);
    const end = 4 + view(rest).getUint16(2, true);
    if (rest.length < end) return undefined;

    if (id === UNICODE_PATH && !unicodePath) {
      unicodePath = parseUnicodePath(rest.subarray(4, end), name);
      if (!unicodePath) return undefined;
    } else if (!HARMLESS_FIELDS.includes(id)) {
      return undefined;
    }
    rest = rest.subarray(end);
  }
  return { unicodePath };
}

export function readCentral(bytes: Uint8Array): { readonly entry: Central; readonly length: number } | undefined {
  if (bytes.length < CENTRAL_LENGTH) return undefined;
  const u16 = (position: number): number => view(bytes).getUint16(position, true);
  const u32 = (position: number): number => view(bytes).getUint32(position, true);

  const nameEnd = CENTRAL_LENGTH + u16(28);
  const extra = u16(30);
  const comment = u16(32);
  const length = nameEnd + extra + comment;
  if (u32(0) !== 0x02014b50 || bytes.length < length) return undefined;

  const name = bytes.slice(CENTRAL_LENGTH, nameEnd);
  const entry: Central = {
    needed: u16(6),
    flags: u16(8),
    method: u16(10),
    crc: u32(16),
    packed: u32(20),
    size: u32(24),
    name,
    extra,
    fields: parseExtraFields(bytes.subarray(nameEnd, nameEnd + extra), name),
    comment,
    disk: u16(34),
    attributes: u32(38),
    offset: u32(42),
    repeated: bytes.slice(6, 16),
  };
  return { entry, length };
}

/** Returns undefined if the local header or the data descriptor contradicts the central directory. */
export function readLocal(source: Source, central: Central): Local | undefined {
  const { offset, name, crc, packed, size } = central;
  const bytes = source.read(offset, LOCAL_LENGTH + name.length);
  if (bytes.length !== LOCAL_LENGTH + name.length) return undefined;

  const header = view(bytes);
  const hasDescriptor = (central.flags & HAS_DESCRIPTOR) !== 0;
  const isRepeated = (listed: number, index: number): boolean => {
    const local = header.getUint32(14 + 4 * index, true);
    return local === listed || (hasDescriptor && local === 0);
  };
  const agrees =
    header.getUint32(0, true) === 0x04034b50 &&
    same(bytes.subarray(4, 14), central.repeated) &&
    [crc, packed, size].every(isRepeated) &&
    header.getUint16(26, true) === name.length &&
    same(bytes.subarray(LOCAL_LENGTH), name);
  if (!agrees) return undefined;

  const extra = header.getUint16(28, true);
  const fields = parseExtraFields(source.read(offset + bytes.length, extra), name);
  if (!fields) return undefined;

  const data = offset + bytes.length + extra;
  if (!hasDescriptor) return { data, end: data + packed, fields };

  const descriptor = view(source.read(data + packed, DESCRIPTOR_LENGTH));
  const isDescribed =
    descriptor.byteLength === DESCRIPTOR_LENGTH &&
    [0x08074b50, crc, packed, size].every((value, index) => descriptor.getUint32(4 * index, true) === value);
  return isDescribed ? { data, end: data + packed + DESCRIPTOR_LENGTH, fields } : undefined;
}

const refuseField = (zh: string, en: string): Bilingual =>
  bilingual(`${zh}不是选举档案该有的`, `${en}: this value is not allowed in a record`);

export const EXTRA_FAULT = refuseField('附加字段', 'Extra');

/** Returns the fields of a directory entry whose values are not allowed. */
export function listHeaderFaults(central: Central, role: Role): Bilingual[] {
  const { needed, flags, method, fields, comment, disk, attributes, packed, size } = central;
  // A streaming reader would have to guess where stored data with a descriptor ends.
  const allowedFlags = method === DEFLATED || size === 0 ? HARMLESS_FLAGS | HAS_DESCRIPTOR : HARMLESS_FLAGS;
  const kind = attributes >>> 28;
  const isRightKind =
    role.kind === 'folder'
      ? kind === 0 || kind === UNIX_FOLDER
      : (kind === 0 || kind === UNIX_FILE) && (attributes & DOS_FOLDER) === 0;

  const checks: readonly (readonly [boolean, Bilingual])[] = [
    // The upper byte names an operating system.
    [(needed & 0xff) <= MAX_VERSION_NEEDED, refuseField('格式版本', 'Version')],
    [(flags & ~allowedFlags) === 0, refuseField('标志（加密等）', 'Flags')],
    [method === STORED || method === DEFLATED, refuseField('压缩方法', 'Method')],
    [fields !== undefined, EXTRA_FAULT],
    [comment === 0, refuseField('注释', 'Comment')],
    [disk === 0, refuseField('分卷', 'Disk')],
    [isRightKind, refuseField('文件属性（链接、文件夹等）', 'Attributes')],
    [method !== STORED || packed === size, refuseField('长度', 'StoredSize')],
  ];
  return checks.filter(([isAllowed]) => !isAllowed).map(([, fault]) => fault);
}
