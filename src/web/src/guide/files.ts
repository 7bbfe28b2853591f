/** Files that somebody opens or saves. */
import { said, shown } from '../audit/said.ts';
import { saveBytes } from '../base/save.ts';
import { Trouble } from '../participants/trouble.ts';

/** The largest file but a record, as in the program: credentials of 200,000 voters. */
const LARGEST = 64 << 20;

export async function readFile(file: File): Promise<Uint8Array> {
  const name = shown(file.name);
  if (file.size > LARGEST) throw new Trouble(said(`${name} 太大了，不是这里要的文件。`, `${name} is too large to be the file that is needed.`));
  return new Uint8Array(await file.arrayBuffer());
}

export const saveFile = (content: string | Uint8Array, name: string): void => saveBytes(new Blob([content as BlobPart], { type: 'application/octet-stream' }), name);
