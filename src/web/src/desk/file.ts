/** Saves a file of the service on this computer: a list as a spreadsheet, or what somebody uploaded. */
import { saveBytes } from '../base/save.ts';
import { download } from './client.ts';

const SHEET = 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet';

export { saveBytes };

/** Saves a list as .xlsx: all its rows that fit the filter. `path` is the list's address with its query. */
export async function saveSheet(path: string, name: string): Promise<void> {
  saveBytes(await download(path, SHEET), `${name}.xlsx`);
}
