/** The files of annexes. They belong to the estate, so that any of its polls can name them. */
import { said, type Said } from '../../audit/said.ts';
import type { Annex } from '../../base/annex.ts';
import { Refused } from '../../base/api.ts';
import { size } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import { prepared } from '../../public/parts/photo.ts';
import { api, download, read } from '../client.ts';
import { saveBytes } from '../file.ts';

const MAX_BYTES = 10 * 1024 * 1024;
/** The longer side of a picture as the service stores it, in pixels. */
const PICTURE_SIDE = 2400;
/** Characters of a title. */
export const MAX_TITLE = 200;

const tooLarge = (bytes: number): Refused =>
  new Refused(
    'annex_too_large',
    say(
      said(
        `文件有 ${size(bytes)}，附件最大 10 MB。扫描件请用黑白或 150 dpi 重新扫描，或者分成几份；Word、WPS 文件请先另存为 PDF。`,
        `The file is ${size(bytes)}, and the limit is 10 MB. Scan it again in black and white or at 150 dpi, or split it; save a Word or WPS file as PDF first.`,
      ),
    ),
  );

/** A file's name without its endings (`合同.docx.pdf`) and without the number that a second download gets. */
function titleOf(name: string): string {
  const bare = name.replace(/(?:\.(?:pdf|jpe?g|png|webp|gif|bmp|heic|docx?|wps|xlsx?|pptx?)| \(\d\))+$/i, '');
  return [...(bare.trim() || name)].slice(0, MAX_TITLE).join('');
}

export async function uploadAnnex(community: string, file: File): Promise<Annex> {
  const content = await prepared(file, PICTURE_SIDE);
  // A browser that is still sending does not hear the service's refusal, and would say that the network is down.
  if (content.size > MAX_BYTES) throw tooLarge(content.size);
  const headers = { 'Content-Type': 'application/octet-stream' };
  const { sha256, bytes } = await read(
    api.POST('/api/v1/communities/{community}/annexes', {
      params: { path: { community } },
      headers,
      body: '',
      bodySerializer: () => content,
    }),
  );
  return { title: titleOf(file.name), sha256, bytes };
}

/** Saves the file as owners will get it. */
export async function saveAnnex(community: string, { title, sha256 }: Annex): Promise<void> {
  const file = await download(`/api/v1/communities/${community}/annexes/${sha256}`);
  saveBytes(file, `${title}.${file.type === 'application/pdf' ? 'pdf' : 'jpg'}`);
}

/** What the staff have to do so that the sentence on paper ballots is true. */
export const printedCopiesSaid = (place: string | undefined): Said =>
  place === undefined
    ? said(
        '请把每份附件打印一份：纸质选票和公告都告诉业主，可以向工作人员索取。',
        'Print each attachment: paper ballots and the notice tell owners to ask the staff for it.',
      )
    : said(
        `请把每份附件打印一份，放在${place}：纸质选票和公告都告诉业主到那里查阅。`,
        `Print each attachment and put it at ${place}: paper ballots and the notice send owners there.`,
      );
