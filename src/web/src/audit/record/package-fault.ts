/** Validation shared by all parts of a package. Each check throws on the first error and reports its path. */
import { bilingual } from '../../i18n/text.ts';
import { Finding } from '../faults.ts';
import { nth } from '../said.ts';
import { lineFault, textFault } from './text.ts';

/** The maximum lengths of a title and a name, in characters. */
export const TITLE = 200;
export const NAME = 60;

/** An invalid value and its path in the package. */
export class PackageFault extends Finding {
  constructor(path: string, zh: string, en: string) {
    super(bilingual(`${path}：${zh}`, `${path}: ${en}`));
  }
}

export function ensure(condition: boolean, path: string, zh: string, en: string): void {
  if (!condition) throw new PackageFault(path, zh, en);
}

export function checkLine(path: string, value: string, max: number): void {
  const fault = lineFault(value, max);
  if (fault) throw new PackageFault(path, fault.zh, fault.en);
}

export function checkText(path: string, value: string, max: number): void {
  const fault = textFault(value, max);
  if (fault) throw new PackageFault(path, fault.zh, fault.en);
}

export function checkCount(path: string, count: number, max: number, min = 1): void {
  ensure(
    count >= min && count <= max,
    path,
    `有 ${count} 个，应是 1 到 ${max} 个`,
    `found ${count} entries, expected 1 to ${max}`,
  );
}

/** Rejects the text at `index` if it duplicates an earlier one, since their totals could be confused. */
export function checkNew(path: string, texts: readonly string[], index: number): void {
  const first = texts.indexOf(texts[index] ?? '');
  ensure(first === index, path, `与第 ${nth(first)} 个相同`, `duplicate of entry ${first}`);
}

/** Rejects duplicates. In error messages, `[]` in `path` is replaced with the index. */
export function checkDistinct(path: string, texts: readonly string[]): void {
  for (const index of texts.keys()) checkNew(path.replace('[]', `[${index}]`), texts, index);
}
