/** What the printed report (核验报告) says. A poll and an evidence file each fill it in their own way. */
import type { Weight } from '../../audit/outcome/weight.ts';
import { said, type Said } from '../../audit/said.ts';

/** `open`: nothing is wrong, but something that was kept is not confirmed. */
export type Tone = 'passed' | 'failed' | 'open';

export interface Row {
  readonly label: Said;
  readonly text: Said;
  readonly tone?: Tone;
}

export interface Figure {
  readonly name: Said;
  readonly part: Weight;
  readonly whole: Weight;
  /** The share that the law demands, from 0 to 1. */
  readonly needed?: number;
  readonly verdict?: Said | undefined;
}

export interface Code {
  readonly label: Said;
  readonly code: string;
  /** What to compare it with. */
  readonly hint?: Said;
}

export interface Sheet {
  readonly subject: string;
  readonly period: Said | undefined;
  readonly tone: Tone;
  readonly headline: Said;
  /** What the verdict does not prove. It stands beside it. */
  readonly caveat: Said;
  readonly checked: readonly Row[];
  /** What the reader kept, and what became of it. */
  readonly kept: readonly Row[];
  readonly result: { readonly title: Said; readonly all: Weight; readonly figures: readonly Figure[] } | undefined;
  readonly notes: readonly Said[];
  readonly limits: readonly Row[];
  readonly codes: readonly Code[];
  /** The usual name of the file. */
  readonly file: string;
  /** The query of `/verify` that fetches the file again. */
  readonly query: string;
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
  kept: said('核验人留存的回执等', 'What the checker kept'),
  recounted: said('重算的结果', 'The result, counted again'),
  limits: said('本报告不能证明的事', 'What this report does not prove'),
  codes: said('校验码', 'Digests'),
  fileCode: said('文件校验码', 'File'),
  quorum: said('参与表决（须达到三分之二）', 'Took part (two thirds are needed)'),
  reached: said('达到', 'Reached'),
  notReached: said('未达到', 'Not reached'),
  rollLimit: said('名册、程序是否无误', 'Roll and procedure'),
  rollRemedy: said(
    '须查不动产登记，以及召集、公告、送达的原始材料。',
    'See the land register, and the papers of convening, posting and delivery.',
  ),
} satisfies Readonly<Record<string, Said>>;

/** What somebody typed, which is the same in both languages. */
export const quote = (text: string): Said => said(text, text);

export const joinSentences = (parts: readonly (Said | undefined | false)[]): Said => {
  const given = parts.flatMap((part) => (part ? [part] : []));
  return said(given.map(({ zh }) => zh).join(''), given.map(({ en }) => en).join(' '));
};

/** In groups of eight and in small letters, as notices print the first 32 digits. */
export const groupDigits = (digest: string, digits = 32): string =>
  digest.slice(0, digits).replace(/.{8}(?=.)/g, '$& ');
