/** Collects the facts that a record's log states, in the way that its format allows. */
import type { Leaf } from '../../crypto/log/leaf.ts';
import { bilingual } from '../../i18n/text.ts';
import { hasFactsInReason, updateFacts, type Facts } from '../disclosure/facts.ts';
import { attempt } from '../faults.ts';
import { at } from '../said.ts';
import type { Work } from './audit.ts';
import { resolveFacts } from './editions.ts';
import { LOG, TURNOUT } from './files.ts';
import type { History } from './log.ts';
import type { Opening } from './opening.ts';

const OTHER_FORMAT = bilingual('这种格式的档案不能有这一条', 'not allowed in a record of this format');
const NO_FACTS = bilingual('计票单以前没有记下结果需要说明的情况', 'no facts are stated before the paper tally sheet');

export class LoggedFacts {
  latest: Facts | undefined;
  private readonly work: Work;
  private readonly keys: Opening['keys'];
  private firstIndex = Infinity;

  constructor(work: Work, { keys }: Opening) {
    this.work = work;
    this.keys = keys;
  }

  read(leaf: Leaf): void {
    const { work } = this;
    const { index } = leaf;

    if (work.hasEditions ? hasFactsInReason(leaf) : leaf.type === 'facts') {
      work.fail('log', LOG, at(`第 ${index} 条`, `entry ${index}`, OTHER_FORMAT));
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
    if (this.work.hasEditions && sheet && this.firstIndex >= sheet.size) this.work.fail('log', LOG, NO_FACTS);
  }

  private readEntry({ index, facts, exact, turnout }: Extract<Leaf, { type: 'facts' }>): void {
    const { work } = this;
    this.firstIndex = Math.min(this.firstIndex, index);

    if ((work.digests.get(TURNOUT) ?? turnout) !== turnout) {
      work.fail(
        'turnout',
        TURNOUT,
        bilingual(`不是公开记录第 ${index} 条登记的那一份`, `does not match the digest in entry ${index} of the log`),
      );
    }

    const { value, fault } = attempt(() => resolveFacts(work, this.keys, facts, exact));
    if (fault) work.fail('log', LOG, fault);
    this.latest = value ?? this.latest;
  }
}
