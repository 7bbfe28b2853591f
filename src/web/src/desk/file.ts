/** Saves exported spreadsheets and uploaded files to the user's computer. */
import { saveBytes } from '../base/save.ts';
import { download } from './client.ts';

const XLSX_MEDIA_TYPE = 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet';

export { saveBytes };

/** Saves all matching rows of a list as .xlsx. `path` is the list's URL, including its query string. */
export async function saveSheet(path: string, name: string): Promise<void> {
  saveBytes(await download(path, XLSX_MEDIA_TYPE), `${name}.xlsx`);
}
