/** Gets the files of an unpacked record or evidence file from the browser, without reading their contents. */
import type { UnpackedFile } from '../audit/input.ts';
import { MAX_ENCLOSING_FOLDERS, MAX_ENTRIES } from '../audit/zip/paths.ts';

/** Leaves room for `__MACOSX` above the enclosing folders, and for `list` or `exact/strong` below them. */
const MAX_DEPTH = MAX_ENCLOSING_FOLDERS + 3;

export interface Folder {
  readonly name: string;
  readonly listing: readonly UnpackedFile[];
  /** The contents of the listed files, one after another. */
  readonly contents: Blob;
}

const toFolder = (name: string, files: ReadonlyMap<string, File>): Folder => ({
  name,
  listing: [...files].map(([path, { size }]) => ({ path, size })),
  contents: new Blob([...files.values()]),
});

/** Reads the files selected in a folder dialog. Returns undefined if there are too many. */
export function readChosenFolder(files: readonly File[]): Folder | undefined {
  if (files.length > MAX_ENTRIES) return undefined;

  const name = files[0]?.webkitRelativePath.split('/')[0] ?? '';
  return toFolder(name, new Map(files.map((file) => [file.webkitRelativePath.slice(name.length + 1), file])));
}

export const isFolder = (entry: FileSystemEntry | null): entry is FileSystemDirectoryEntry =>
  entry?.isDirectory === true;

const readBatch = (reader: FileSystemDirectoryReader): Promise<FileSystemEntry[]> =>
  new Promise((resolve, reject) => reader.readEntries(resolve, reject));

const readFile = (entry: FileSystemEntry): Promise<File> =>
  new Promise((resolve, reject) => (entry as FileSystemFileEntry).file(resolve, reject));

/** Returns undefined if the folder has too many files or is nested too deeply. */
export async function readDroppedFolder(root: FileSystemDirectoryEntry): Promise<Folder | undefined> {
  const files = new Map<string, File>();
  const folders = [{ reader: root.createReader(), prefix: '', depth: 0 }];

  for (const { reader, prefix, depth } of folders) {
    for (let batch = await readBatch(reader); batch.length > 0; batch = await readBatch(reader)) {
      if (depth > MAX_DEPTH || files.size + folders.length - 1 + batch.length > MAX_ENTRIES) return undefined;

      for (const entry of batch) {
        const path = prefix + entry.name;
        if (isFolder(entry)) folders.push({ reader: entry.createReader(), prefix: `${path}/`, depth: depth + 1 });
        else files.set(path, await readFile(entry));
      }
    }
  }
  return toFolder(root.name, files);
}
