/** Saves exported spreadsheets and uploaded files to the user's computer. */
import { saveBytes } from '../base/save.ts';
import { download } from './client.ts';

const XLSX_MEDIA_TYPE = 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet';

export { saveBytes };

/** Saves a file from the server. `path` begins with `/api/v1/`. */
export async function saveDownload(path: string, name: string, media?: string): Promise<void> {
  saveBytes(await download(path, media), name);
}

/** Saves a scan or photo, with the extension that suits its type. */
export async function saveScan(path: string, name: string): Promise<void> {
  const file = await download(path);
  saveBytes(file, `${name}.${file.type === 'application/pdf' ? 'pdf' : 'jpg'}`);
}

/** Saves all matching rows of a list as .xlsx. `path` is the list's URL, including its query string. */
export const saveSheet = (path: string, name: string): Promise<void> =>
  saveDownload(path, `${name}.xlsx`, XLSX_MEDIA_TYPE);
