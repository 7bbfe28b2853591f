/**
 * Decides which file each path in a zip or folder stands for. Paths are compared as bytes, because Windows writes a
 * Chinese folder name in GBK, and two different names could look the same after lossy decoding.
 */

export const MAX_ENTRIES = 400;
export const MAX_ENCLOSING_FOLDERS = 3;

/** `metadata` is what Finder or Explorer adds. The `name` of `content` leaves out the enclosing folders. */
export type Role =
  | { readonly kind: 'content'; readonly name: string }
  | { readonly kind: 'folder' | 'metadata' | 'unsafe'; readonly name?: never };

export const decodePath = (path: Uint8Array): string => new TextDecoder('utf-8', { ignoreBOM: true }).decode(path);

const toByteString = (path: Uint8Array): string => Array.from(path, (byte) => String.fromCharCode(byte)).join('');

/** Gives the same text for paths that would overwrite each other on Windows or macOS. */
export const foldPath = (path: Uint8Array): string =>
  toByteString(path)
    .replace(/[/\\]$/, '')
    .replace(/[A-Z]/g, (letter) => letter.toLowerCase());

/** Windows drops the dots and spaces at the end of a name. */
const isUnsafe = (part: string): boolean => /^[. ]*$|[\\:]|[^ -~\x80-\xff]/.test(part);

function findKind(parts: readonly string[]): Role['kind'] {
  const name = parts[parts.length - 1] ?? '';
  if (parts.slice(0, -1).some(isUnsafe)) return 'unsafe';
  if (parts.length > 1 && name === '') return 'folder';
  if (isUnsafe(name)) return 'unsafe';
  return name.startsWith('._') || ['.DS_Store', 'Thumbs.db', 'desktop.ini'].includes(name) ? 'metadata' : 'content';
}

function countEnclosingFolders(paths: readonly (readonly string[])[]): number {
  const enclosesAll = (level: number): boolean =>
    paths.every((parts) => parts.length > level + 1 && parts[level] === paths[0]?.[level]);

  let depth = 0;
  while (depth < MAX_ENCLOSING_FOLDERS && enclosesAll(depth)) depth += 1;
  return depth;
}

/** Ignores ASCII case and trailing dots and spaces, as Windows does. */
function foldName(name: string): string {
  let end = name.length;
  while (name[end - 1] === '.' || name[end - 1] === ' ') end -= 1;

  return name.slice(0, end).replace(/[A-Z]/g, (letter) => letter.toLowerCase());
}

/**
 * Returns whether `path` has a folder with the name and depth of `file`, in which case an unzip program may create only
 * one of them. Their parents are not compared, because file systems disagree about which non-ASCII names are equal.
 */
function usesAsFolder(path: readonly string[], file: readonly string[]): boolean {
  const depth = file.length - 1;
  return path.length > file.length && foldName(path[depth] ?? '') === foldName(file[depth] ?? '');
}

/** Returns the role of each path, in the same order. */
export function assignRoles(rawPaths: readonly Uint8Array[]): Role[] {
  const texts = rawPaths.map(toByteString);
  // Windows PowerShell writes backslashes. Readers disagree about a zip that mixes the two.
  const separator = texts.some((text) => text.includes('/')) ? '/' : '\\';
  // The `tar` of Windows and macOS starts every path with `./`.
  const startsWithDot = texts.every((text) => text.startsWith(`.${separator}`));
  const paths = texts.map((text) => (startsWithDot ? `current${text.slice(1)}` : text).split(separator));

  const content = paths.filter((parts) => findKind(parts) === 'content');
  const depth = countEnclosingFolders(content);
  const displacesContent = (parts: readonly string[]): boolean =>
    content.some((file) => usesAsFolder(parts, file) || usesAsFolder(file, parts));

  return paths.map((parts): Role => {
    const kind = findKind(parts);
    if (kind !== 'content') return { kind: displacesContent(parts) ? 'unsafe' : kind };

    const bytes = Uint8Array.from(parts.slice(depth).join('/'), (character) => character.charCodeAt(0));
    return { kind, name: decodePath(bytes) };
  });
}
