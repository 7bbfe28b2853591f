/** Collects the facts that a record's log states, in the way that its format allows. */
import type { Leaf } from '../../crypto/log/leaf.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import { hasFactsInReason, includeFacts, NO_FACTS, updateFacts, type Facts } from '../disclosure/facts.ts';
import { carryOver } from '../disclosure/revision.ts';
import { attempt } from '../faults.ts';
import { at } from '../said.ts';
import type { Work } from './audit.ts';
import { resolveFacts } from './editions.ts';
import { LOG, TURNOUT } from './files.ts';
import type { History } from './log.ts';
import type { Opening } from './opening.ts';

/** Each entry costs a signature check on a large document. */
const MAX_ENTRIES = 10_000;
/** Addenda and place warnings pile up from entry to entry, and merging them takes quadratic time. */
const MAX_MERGED_REMARKS = 100_000;

const OTHER_FORMAT = bilingual('这种格式的档案不能有这一条', 'not allowed in a record of this format');
const UNSIGNED = bilingual(
  '计票单之前应当正好有一条情况说明',
  'the facts must be stated exactly once before the paper tally sheet',
);

const refuse = ({ index }: Leaf): Bilingual => at(`第 ${index} 条`, `entry ${index}`, OTHER_FORMAT);

/** Says why a leaf does not belong in a record's log, if it states facts as another format does. */
export const findFormatFault = (leaf: Leaf, hasEditions: boolean): Bilingual | undefined =>
  (hasEditions ? hasFactsInReason(leaf) : leaf.type === 'facts') ? refuse(leaf) : undefined;

/** The trustees sign only the entries up to the sheet, so a later one must not clear their facts. */
const succeed = (earlier: Facts | undefined, later: Facts): Facts =>
  earlier ? includeFacts(carryOver(later, earlier), { ...NO_FACTS, periods: earlier.periods }) : later;

export class LoggedFacts {
  latest: Facts | undefined;
  private mergedRemarks = 0;
  private readonly work: Work;
  private readonly keys: Opening['keys'];

  constructor(work: Work, { keys }: Opening) {
    this.work = work;
    this.keys = keys;
  }

  read(leaf: Leaf): void {
    const { work } = this;
    const { index } = leaf;

    const isFull = work.factsEntries.length >= MAX_ENTRIES || this.mergedRemarks > MAX_MERGED_REMARKS;
    const refusal = leaf.type === 'facts' && isFull ? refuse(leaf) : findFormatFault(leaf, work.hasEditions);
    if (refusal) {
      work.fail('log', LOG, refusal);
    } else if (leaf.type === 'facts') {
      this.readEntry(leaf);
    } else {
      const { value, fault } = attempt(() => updateFacts(this.latest, leaf));
      if (fault) work.fail('log', LOG, at(`第 ${index} 条`, `entry ${index}.reason`, fault));
      this.latest = value ?? this.latest;
    }
  }

  /** The trustees sign the log only up to the tally sheet. */
  checkAreSigned({ sheet }: History): void {
    const { hasEditions, factsEntries } = this.work;
    if (!hasEditions || !sheet) return;

    const signed = factsEntries.filter((index) => index < sheet.size);
    if (signed.length !== 1) this.work.fail('log', LOG, UNSIGNED);
  }

  private readEntry({ index, facts, exact, turnout }: Extract<Leaf, { type: 'facts' }>): void {
    const { work } = this;
    work.factsEntries.push(index);

    if ((work.digests.get(TURNOUT) ?? turnout) !== turnout) {
      work.fail(
        'turnout',
        TURNOUT,
        bilingual(`不是公开记录第 ${index} 条登记的那一份`, `does not match the digest in entry ${index} of the log`),
      );
    }

    const { value, fault } = attempt(() => resolveFacts(work, this.keys, facts, exact));
    if (fault) {
      work.fail('log', LOG, fault);
      return;
    }

    this.latest = succeed(this.latest, value);
    this.mergedRemarks += this.latest.addenda.length + this.latest.placeWarnings.length;
  }
}
