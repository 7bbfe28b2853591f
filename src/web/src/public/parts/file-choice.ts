/** Judges a file by its content as soon as it is chosen, because the upload may come several steps later. */
import { computed, ref, shallowRef } from 'vue';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import { decodePicture, isPdf, prepared, readHead } from './photo.ts';

export const PDF = 'application/pdf';
/** The server's limit. */
const MAX_BYTES = 10 * 1024 * 1024;
/** Copiers pad a PDF after its end marker. */
const MAX_PDF_PADDING = 65_536;

const TEXTS = {
  unreadable: bilingual('这个文件打不开，请重新拍一张。', 'This file cannot be opened. Please take a photo instead.'),
  tooLarge: bilingual('这个文件超过了 10 MB，请改用拍照。', 'This file is over 10 MB. Please take a photo instead.'),
  onlyPhotos: bilingual('这里只能放照片，不能放 PDF 文件。', 'Please choose a photo here, not a PDF.'),
  otherFormat: bilingual(
    '这张图片的格式这里用不了。请重新拍一张，或者打开它截屏，再选那张截图。',
    'This picture’s format cannot be used here. Take a photo, or choose a screenshot of it.',
  ),
  heic: bilingual(
    '这张照片的格式（HEIC）这里用不了。请在相册里打开它，截屏，再选那张截图。',
    'This photo’s format (HEIC) cannot be used here. Open it in your gallery, take a screenshot, and choose that.',
  ),
};

/** The server refuses a PDF that was cut short. */
async function hasPdfEnd(file: Blob): Promise<boolean> {
  const tail = await new Response(file.slice(-MAX_PDF_PADDING)).text();
  return tail.replace(/[\s\p{Cc}]/gu, '').endsWith('%%EOF');
}

/** The server reads only JPEG, PNG and WebP. */
async function isServerFormat(file: Blob): Promise<boolean> {
  const head = new Uint8Array(await new Response(file.slice(0, 12)).arrayBuffer());
  return /^(?:\xff\xd8\xff|\x89PNG|RIFF.{4}WEBP)/s.test(String.fromCharCode(...head));
}

/** Returns the file to upload, or a complaint. Fails if the file is neither a picture nor a PDF. */
async function judge(picked: Blob, allowsPdf: boolean): Promise<Blob | Bilingual> {
  if (await isPdf(picked)) {
    if (!allowsPdf) return TEXTS.onlyPhotos;
    return (await hasPdfEnd(picked)) ? new Blob([picked], { type: PDF }) : TEXTS.unreadable;
  }

  const file = await prepared(picked);
  if (file !== picked) return file;

  // The original is sent, and the server cannot read HEIC even if this browser can.
  if (/ftyp(?:hei|hev|mif1)/.test(await readHead(file))) return TEXTS.heic;
  await decodePicture(file);
  return (await isServerFormat(file)) ? file : TEXTS.otherFormat;
}

export function useFileChoice(accepts: 'photos' | 'documents') {
  const pendingCount = ref(0);
  /** Why the last file was not taken. */
  const complaint = shallowRef<Bilingual>();

  /** Calls `keep` with the file to upload, unless there is a complaint. */
  async function choose(picked: Blob, keep: (file: Blob) => unknown): Promise<void> {
    pendingCount.value += 1;
    complaint.value = undefined;
    try {
      const outcome = await judge(picked, accepts === 'documents');
      if (!(outcome instanceof Blob)) complaint.value = outcome;
      else if (outcome.size > MAX_BYTES) complaint.value = TEXTS.tooLarge;
      else await keep(outcome);
    } catch {
      complaint.value = TEXTS.unreadable;
    } finally {
      pendingCount.value -= 1;
    }
  }

  return { isChecking: computed(() => pendingCount.value > 0), complaint, choose };
}
