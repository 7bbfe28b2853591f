/** Reads and saves the user's files. */
import { shown } from '../audit/said.ts';
import { saveBytes } from '../base/save.ts';
import { textOf } from '../crypto/bytes.ts';
import { bilingual } from '../i18n/text.ts';
import { ParticipantError } from '../participants/trouble.ts';
import { readWorkFactor } from '../participants/vault.ts';
import { readSavedText } from './text.ts';

/** The size limit for all files except records, as in the CLI. It fits the credentials of 200,000 voters. */
const MAX_FILE_BYTES = 64 << 20;

async function readBytes(file: File, maxBytes?: number): Promise<Uint8Array> {
  const name = shown(file.name);
  const bytes = await file
    .slice(0, maxBytes)
    .arrayBuffer()
    .catch(() => undefined);
  if (bytes?.byteLength) return new Uint8Array(bytes);

  throw new ParticipantError(
    bilingual(
      `${name} 是空的，或者读不出来。请等它下载完，存到电脑上再选；不能选文件夹。`,
      `${name} is empty or cannot be read. Wait for it to download, save it on this computer and select it again. You cannot select a folder.`,
    ),
  );
}

export const isZip = async (file: File): Promise<boolean> => textOf(await readBytes(file, 2)) === 'PK';

/** Reads a file, rejecting empty, oversized, zipped or damaged files with an explanation. */
export async function readFile(file: File): Promise<Uint8Array> {
  const name = shown(file.name);
  if (file.size > MAX_FILE_BYTES)
    throw new ParticipantError(
      bilingual(`${name} 太大了，不是这里要的文件。`, `${name} is too large. Check that you selected the right file.`),
    );

  if (await isZip(file))
    throw new ParticipantError(
      bilingual(
        `${name} 是压缩包或 Office 文档。压缩包请先解压，再选里面的文件。`,
        `${name} is a ZIP archive or an Office document. If it is an archive, extract it and select the file inside.`,
      ),
    );

  const bytes = await readBytes(file);
  // A text editor also corrupts the encrypted part, so repairing the header would not help.
  if (!readWorkFactor(bytes) && readSavedText(bytes.subarray(0, 40)).startsWith('age-encryption')) {
    throw new ParticipantError(
      bilingual(
        `${name} 损坏了，可能是用记事本之类的软件打开后保存过。请用备份。`,
        `${name} is damaged, possibly because it was saved in a text editor. Use your backup copy.`,
      ),
    );
  }
  return bytes;
}

export const saveFile = (content: string | Uint8Array, name: string): void =>
  saveBytes(new Blob([content as BlobPart], { type: 'application/octet-stream' }), name);
