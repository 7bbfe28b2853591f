/** Sends the visitor's spreadsheet to the tour, which reads it without asking any questions. */
import { ref } from 'vue';
import { offline } from '../../base/api.ts';
import { fetchDemo } from '../../base/demo.ts';
import type { ClaimedIdentity } from '../../base/identity/identity.ts';
import { remember, remembered } from '../../base/memory.ts';
import { act } from '../../demo/action.ts';
import { bilingual, languageTag, type Bilingual } from '../../i18n/index.ts';
import { waitUntilIdle } from '../report.ts';

export interface LeftOutRow extends Bilingual {
  readonly sheet: string | null;
  readonly line: number;
}

export interface UploadedRoll {
  readonly flats: number;
  readonly area_centi_m2: number;
  readonly owners: readonly ClaimedIdentity[];
  readonly left_out: readonly LeftOutRow[];
}

const NAME_KEY = 'yepiao.tour.file';
const READING = bilingual('正在读名册……', 'Reading your spreadsheet…');

/** Why the last file could not be used. */
export const fileProblem = ref('');

export const loadRoll = async (): Promise<UploadedRoll> =>
  (await (await fetchDemo('tour/roll')).json()) as UploadedRoll;

/** The server never learns the file's name, so another tab does not know it. */
export const findFileName = (): string | undefined => remembered(NAME_KEY);

export const uploadRoll = (file: File): Promise<void> =>
  act(READING, async () => {
    fileProblem.value = '';

    const headers = { 'Accept-Language': languageTag(), 'Content-Type': 'application/octet-stream' };
    const response = await fetch('/api/tour/roll', { method: 'POST', headers, body: file }).catch(() =>
      Promise.reject(offline()),
    );

    if (response.ok) {
      remember(NAME_KEY, file.name);
      await waitUntilIdle();
    } else {
      const { title, detail } = (await response.json()) as { title: string; detail?: string };
      fileProblem.value = `${file.name}: ${detail ?? title}`;
    }
    return undefined;
  });
