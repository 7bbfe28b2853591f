/** Reads a posted result, whose sentences are fixed by docs/spec/evidence.md. */
import type { MatterVerdict } from '../outcome/matter.ts';
import { EvidenceError } from './fault.ts';
import { ENTRY } from './files.ts';

export const VERDICT_NAMES: Readonly<Record<MatterVerdict, string>> = {
  carried: '表决通过',
  rejected: '表决未通过',
  no_decision: '未形成有效决定',
  too_few_took_part: '未达参与比例，未形成有效决定',
};

/** Refuses the entry unless the condition holds. */
export function ensure(condition: unknown): asserts condition {
  if (!condition) throw new EvidenceError('entry_contradicts', ENTRY);
}

/** The lines of a text, which are consumed in order. */
export class Sentences {
  private readonly lines: readonly string[];
  private position = 0;

  constructor(text: string) {
    this.lines = text.split('\n');
  }

  get rest(): string[] {
    return this.lines.slice(this.position);
  }

  /** Consumes the next line if it is this sentence. */
  take(sentence: string): boolean {
    if (this.lines[this.position] !== sentence) return false;

    this.position += 1;
    return true;
  }

  /** Consumes the next line, which must be a quotation followed by `ending`, and returns what is quoted. */
  takeQuotation(ending: string): string {
    const line = this.lines[this.position] ?? '';
    ensure(line.startsWith('“') && line.endsWith(ending));

    this.position += 1;
    return line.slice(1, -ending.length);
  }

  /**
   * Consumes the next line if it matches the template, and returns its numbers. `#` matches a count and `%` an area.
   */
  takeNumbers(template: string): number[] | undefined {
    const pattern = template.replace(/#/g, '(0|[1-9]\\d*)').replace(/%/g, '((?:0|[1-9]\\d*)\\.\\d\\d)');
    const match = new RegExp(`^${pattern}$`).exec(this.lines[this.position] ?? '');
    const numbers = match?.slice(1).map((digits) => Number(digits.replace('.', '')));
    if (!numbers?.every((number) => Number.isSafeInteger(number))) return undefined;

    this.position += 1;
    return numbers;
  }

  /** Reads a sentence that is left out when its count is zero. */
  takeCount(template: string): number {
    const [count] = this.takeNumbers(template) ?? [];
    ensure(count !== 0);
    return count ?? 0;
  }

  takeVerdict(beginning: string): MatterVerdict | undefined {
    const verdicts = Object.keys(VERDICT_NAMES) as MatterVerdict[];
    return verdicts.find((verdict) => this.take(`${beginning}，结果是“${VERDICT_NAMES[verdict]}”。`));
  }
}
