/** Files that somebody opens or saves. */
import { said, shown } from '../audit/said.ts';
import { saveBytes } from '../base/save.ts';
import { textOf } from '../crypto/bytes.ts';
import { Trouble } from '../participants/trouble.ts';
import { workOf } from '../participants/vault.ts';
import { readSavedText } from './text.ts';

/** The largest file but a record, as in the program: credentials of 200,000 voters. */
const LARGEST = 64 << 20;

async function readBytes(file: File, most?: number): Promise<Uint8Array> {
  const name = shown(file.name);
  const bytes = await file
    .slice(0, most)
    .arrayBuffer()
    .catch(() => undefined);
  if (bytes?.byteLength) return new Uint8Array(bytes);
  throw new Trouble(
    said(
      `${name} 是空的，或者读不出来。请等它下载完，存到电脑上再选；不能选文件夹。`,
      `${name} is empty or cannot be read. Let it download, save it on this computer and choose it again; a folder will not do.`,
    ),
  );
}

export const isZip = async (file: File): Promise<boolean> => textOf(await readBytes(file, 2)) === 'PK';

/** Refuses what no step could use, each with its reason. */
export async function readFile(file: File): Promise<Uint8Array> {
  const name = shown(file.name);
  if (file.size > LARGEST)
    throw new Trouble(
      said(`${name} 太大了，不是这里要的文件。`, `${name} is too large to be the file that is needed.`),
    );
  if (await isZip(file))
    throw new Trouble(
      said(
        `${name} 是压缩包或 Office 文档。压缩包请先解压，再选里面的文件。`,
        `${name} is a zip or an Office document. Unpack a zip first, and choose the file in it.`,
      ),
    );
  const bytes = await readBytes(file);
  // An editor also changes the encrypted part, so mending the first lines would not help.
  if (!workOf(bytes) && readSavedText(bytes.subarray(0, 40)).startsWith('age-encryption')) {
    throw new Trouble(
      said(
        `${name} 损坏了，可能是用记事本之类的软件打开后保存过。请用备份。`,
        `${name} is damaged, perhaps because an editor saved it. Use a copy of it.`,
      ),
    );
  }
  return bytes;
}

export const saveFile = (content: string | Uint8Array, name: string): void =>
  saveBytes(new Blob([content as BlobPart], { type: 'application/octet-stream' }), name);
