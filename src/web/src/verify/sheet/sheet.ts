/** The content of the printed verification report (核验报告), shared by polls and evidence files. */
import type { Weight } from '../../audit/outcome/weight.ts';
import { said, shown, type Said } from '../../audit/said.ts';
import { area, count } from '../figures.ts';

/** `open` means that no check failed, but a receipt is unconfirmed or the result depends on staff changes. */
export type Tone = 'passed' | 'failed' | 'open';

export interface Row {
  readonly label: Said;
  readonly text: Said;
  readonly tone?: Tone;
}

export interface Figure {
  readonly name: Said;
  readonly part: Weight;
  /** The total that percentages are based on, if known. */
  readonly whole: Weight | undefined;
  /** The legally required fraction, from 0 to 1. */
  readonly needed?: number;
  readonly verdict?: Said | undefined;
}

export interface Code {
  readonly label: Said;
  readonly code: string;
  /** Tells the user where to find the value to compare with. */
  readonly hint?: Said;
}

export interface Sheet {
  readonly subject: string;
  readonly period: Said | undefined;
  readonly tone: Tone;
  readonly headline: Said;
  /** The outcome in a few words, for the screen. */
  readonly summary?: Said | undefined;
  /** A note on the limits of the verdict, shown next to it. */
  readonly caveat: Said;
  /** Warnings that could change the user's conclusion, shown next to the verdict. */
  readonly warnings: readonly Said[];
  readonly checked: readonly Row[];
  /** The results for the user's saved receipts and checkpoints. */
  readonly kept: readonly Row[];
  readonly result: { readonly title: Said; readonly electorate: Said; readonly figures: readonly Figure[] } | undefined;
  readonly notes: readonly Said[];
  readonly limits: readonly Row[];
  readonly codes: readonly Code[];
  /** The usual name of the file. */
  readonly file: string;
  /** The query string for `/verify` that downloads the file again. */
  readonly query: string;
  /** A note on when the download expires. */
  readonly expiry?: Said;
}

export const TONE_SIGNS: Readonly<Record<Tone, string>> = { passed: '✓', failed: '✗', open: '?' };

export const S = {
  title: said('核验报告', 'Verification report'),
  print: said('打印核验报告', 'Print the report'),
  printNote: said(
    '一页 A4 纸，也可以存成 PDF。在微信里不能打印：请点右上角，选“在浏览器打开”。',
    'One page of A4, or a PDF. WeChat cannot print: choose “Open in browser” from its menu.',
  ),
  checked: said('核验了什么', 'What was checked'),
  kept: said('核验人留存的回执等', 'Saved copies'),
  recounted: said('重算的结果', 'Recounted result'),
  limits: said('本报告不能证明的事', 'What this report does not prove'),
  codes: said('校验码', 'Digests'),
  fileCode: said('文件校验码', 'File'),
  quorum: said('参与表决（须达到三分之二）', 'Took part (two thirds are needed)'),
  reached: said('达到', 'Reached'),
  notReached: said('未达到', 'Not reached'),
  rollLimit: said('名册、程序是否无误', 'Roll and procedure'),
  rollRemedy: said(
    '须查不动产登记，以及召集、公告、送达的原始材料。',
    'See the land register, and the original notices and proofs of delivery.',
  ),
} satisfies Readonly<Record<string, Said>>;

/** Wraps user-entered text, which is the same in both languages. */
export const quote = (text: string): Said => said(text, text);

export const joinSentences = (parts: readonly (Said | undefined | false)[]): Said => {
  const given = parts.flatMap((part) => (part ? [part] : []));
  return said(given.map(({ zh }) => zh).join(''), given.map(({ en }) => en).join(' '));
};

/** Says who was entitled to respond. An empty `scope` is the whole community. */
export function describeElectorate(scope: Said, entitled: Weight): Said {
  const who =
    scope.zh === '' ? said('全体业主', 'All owners') : said(`${shown(scope.zh)}的业主`, `Owners of ${shown(scope.en)}`);
  const people = count(entitled.people);
  return said(
    `${who.zh} ${people} 人，${area(entitled.area).zh}`,
    `${who.en}: ${people}, with ${area(entitled.area).en}`,
  );
}

/** Formats the start of a digest in groups of eight digits, as printed on notices. */
export const groupDigits = (digest: string, digits = 32): string =>
  digest.slice(0, digits).replace(/.{8}(?=.)/g, '$& ');
