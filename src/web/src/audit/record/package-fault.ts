/** The checks that all parts of a package share. Each throws the first fault, with its place. */
import { nth, said, type Said } from '../said.ts';
import { lineFault, textFault } from './text.ts';

/** Characters of a title and of a name. */
export const [TITLE, NAME] = [200, 60];

/** A value that is not allowed, and where. */
export class PackageFault extends Error {
  readonly said: Said;

  constructor(path: string, zh: string, en: string) {
    super(en);
    this.said = said(`${path}：${zh}`, `${path}: ${en}`);
  }
}

export function ensure(holds: boolean, path: string, zh: string, en: string): void {
  if (!holds) throw new PackageFault(path, zh, en);
}

export function checkLine(path: string, value: string, most: number): void {
  const fault = lineFault(value, most);
  if (fault) throw new PackageFault(path, fault.zh, fault.en);
}

export function checkText(path: string, value: string, most: number): void {
  const fault = textFault(value, most);
  if (fault) throw new PackageFault(path, fault.zh, fault.en);
}

export function checkCount(path: string, count: number, most: number, least = 1): void {
  ensure(
    count >= least && count <= most,
    path,
    `有 ${count} 个，应是 1 到 ${most} 个`,
    `${count} entries, 1 to ${most} are allowed`,
  );
}

/** Refuses the text at `index` if an earlier one is the same: the totals of one could be mistaken for another's. */
export function checkNew(path: string, texts: readonly string[], index: number): void {
  const first = texts.indexOf(texts[index] ?? '');
  ensure(first === index, path, `与第 ${nth(first)} 个相同`, `the same as entry ${first}`);
}

/** `path` has `[]` where the position goes. */
export function checkDistinct(path: string, texts: readonly string[]): void {
  for (const index of texts.keys()) checkNew(path.replace('[]', `[${index}]`), texts, index);
}
