/** Uploads and downloads attachments. They belong to the community, so any of its polls can refer to them. */
import type { Annex } from '../../base/annex.ts';
import { Refused } from '../../base/api.ts';
import { size } from '../../base/figures.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { prepared } from '../../public/parts/photo.ts';
import { api, fileBody } from '../client.ts';
import { saveScan } from '../file.ts';

const MAX_BYTES = 10 * 1024 * 1024;
/** The longer side of a picture as the service stores it, in pixels. */
const PICTURE_SIDE = 2400;
/** The maximum length of a title, in characters. */
export const MAX_TITLE = 200;

const tooLarge = (bytes: number): Refused =>
  new Refused(
    'annex_too_large',
    t(
      bilingual(
        `文件有 ${size(bytes)}，附件最大 10 MB。扫描件请用黑白或 150 dpi 重新扫描，或者分成几份；Word、WPS 文件请先另存为 PDF。`,
        `The file is ${size(bytes)}, and the limit is 10 MB. Scan it again in black and white or at 150 dpi, or split it; save a Word or WPS file as PDF first.`,
      ),
    ),
  );

/** Strips a file name's extensions (`合同.docx.pdf`) and the " (1)" that browsers add to repeated downloads. */
function titleOf(name: string): string {
  const stem = name.replace(/(?:\.(?:pdf|jpe?g|png|webp|gif|bmp|heic|docx?|wps|xlsx?|pptx?)| \(\d\))+$/i, '');
  return [...(stem.trim() || name)].slice(0, MAX_TITLE).join('');
}

export async function uploadAnnex(community: string, file: File): Promise<Annex> {
  const content = await prepared(file, PICTURE_SIDE);
  // Check the size here. If the server rejects an upload midway, the browser reports only a network error.
  if (content.size > MAX_BYTES) throw tooLarge(content.size);

  const { sha256, bytes } = await api.POST('/api/v1/communities/{community}/annexes', {
    params: { path: { community } },
    ...fileBody(content),
  });
  return { title: titleOf(file.name), sha256, bytes };
}

/** Downloads the same version of the file that owners will get. */
export const saveAnnex = (community: string, { title, sha256 }: Annex): Promise<void> =>
  saveScan(`/api/v1/communities/${community}/annexes/${sha256}`, title);

/** Reminds staff to provide the printed copies that paper ballots refer to. */
export const describePrintedCopies = (place: string | undefined): Bilingual =>
  place === undefined
    ? bilingual(
        '请把每份附件打印一份：纸质选票和公告都告诉业主，可以向工作人员索取。',
        'Print each attachment. The paper ballots and the meeting notice tell owners to ask staff for a copy.',
      )
    : bilingual(
        `请把每份附件打印一份，放在${place}：纸质选票和公告都告诉业主到那里查阅。`,
        `Print each attachment and put it at ${place}. The paper ballots and the meeting notice tell owners to read it there.`,
      );
