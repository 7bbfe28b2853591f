/** The content of the printed verification report (核验报告), shared by polls and evidence files. */
import type { Weight } from '../../audit/outcome/weight.ts';
import { shown } from '../../audit/said.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import type { Votes } from '../edition.ts';
import { area, count } from '../figures.ts';

/** `open` means that no check failed, but a receipt is unconfirmed or the result depends on staff changes. */
export type Tone = 'passed' | 'failed' | 'open';

export interface Row {
  readonly label: Bilingual;
  readonly text: Bilingual;
  readonly tone?: Tone;
}

export interface Figure {
  readonly name: Bilingual;
  readonly part: Votes;
  /** The total that percentages are based on, if known. */
  readonly whole: Votes | undefined;
  /** The legally required fraction, from 0 to 1. */
  readonly needed?: number;
  readonly verdict?: Bilingual | undefined;
}

export interface Code {
  readonly label: Bilingual;
  readonly code: string;
  /** Tells the user where to find the value to compare with. */
  readonly hint?: Bilingual;
}

export interface Sheet {
  readonly subject: string;
  /** Says that the report must not be posted. */
  readonly restriction?: Bilingual | undefined;
  readonly period: Bilingual | undefined;
  readonly tone: Tone;
  readonly headline: Bilingual;
  /** The outcome in a few words, for the screen. */
  readonly summary?: Bilingual | undefined;
  /** A note on the limits of the verdict, shown next to it. */
  readonly caveat: Bilingual;
  /** Warnings that could change the user's conclusion, shown next to the verdict. */
  readonly warnings: readonly Bilingual[];
  readonly checked: readonly Row[];
  /** The results for the user's saved receipts and checkpoints. */
  readonly kept: readonly Row[];
  readonly result:
    | { readonly title: Bilingual; readonly electorate: Bilingual; readonly figures: readonly Figure[] }
    | undefined;
  readonly notes: readonly Bilingual[];
  readonly limits: readonly Row[];
  readonly codes: readonly Code[];
  /** The usual name of the file. */
  readonly file: string;
  /** The query string for `/verify` that downloads the file again. */
  readonly query: string;
  /** Whether the file must not be passed on with the report. */
  readonly isFilePrivate?: boolean;
  /** A note on when the download expires. */
  readonly expiry?: Bilingual;
}

export const TONE_SIGNS: Readonly<Record<Tone, string>> = { passed: '✓', failed: '✗', open: '?' };

export const SHEET_TEXTS = {
  title: bilingual('核验报告', 'Verification report'),
  print: bilingual('打印核验报告', 'Print the report'),
  printNote: bilingual(
    '用 A4 纸，也可以存成 PDF。在微信里不能打印：请点右上角，选“在浏览器打开”。',
    'Print on A4, or save a PDF. WeChat cannot print: choose “Open in browser” from its menu.',
  ),
  checked: bilingual('核验了什么', 'What was checked'),
  kept: bilingual('核验人留存的回执等', 'Saved copies'),
  recounted: bilingual('重算的结果', 'Recounted result'),
  result: bilingual('核验的结果', 'Verified result'),
  limits: bilingual('本报告不能证明的事', 'What this report does not prove'),
  codes: bilingual('校验码', 'Digests'),
  fileCode: bilingual('文件校验码', 'File'),
  quorum: bilingual('参与表决（须达到三分之二）', 'Took part (two thirds are needed)'),
  reached: bilingual('达到', 'Reached'),
  notReached: bilingual('未达到', 'Not reached'),
  rollLimit: bilingual('名册、程序是否无误', 'Roll and procedure'),
  rollRemedy: bilingual(
    '须查不动产登记，以及召集、公告、送达的原始材料。',
    'See the land register, and the original notices and proofs of delivery.',
  ),
} satisfies Readonly<Record<string, Bilingual>>;

/** Wraps user-entered text, which is the same in both languages. */
export const quote = (text: string): Bilingual => bilingual(text, text);

export const joinSentences = (parts: readonly (Bilingual | undefined | false)[]): Bilingual => {
  const given = parts.flatMap((part) => (part ? [part] : []));
  return bilingual(given.map(({ zh }) => zh).join(''), given.map(({ en }) => en).join(' '));
};

/** Says who was entitled to respond. An empty `scope` is the whole community. */
export function describeElectorate(scope: Bilingual, entitled: Weight): Bilingual {
  const who =
    scope.zh === ''
      ? bilingual('全体业主', 'All owners')
      : bilingual(`${shown(scope.zh)}的业主`, `Owners of ${shown(scope.en)}`);
  const people = count(entitled.people);
  return bilingual(
    `${who.zh} ${people} 人，${area(entitled.area).zh}`,
    `${who.en}: ${people}, with ${area(entitled.area).en}`,
  );
}

/** Formats the start of a digest in groups of eight digits, as printed on notices. */
export const groupDigits = (digest: string, digits = 32): string =>
  digest.slice(0, digits).replace(/.{8}(?=.)/g, '$& ');
