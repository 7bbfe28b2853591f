/** Parses the disclosures that follow the totals in a posted result. */
import type { MatterVerdict } from '../outcome/matter.ts';
import { equals, ZERO, type Weight } from '../outcome/weight.ts';
import type { End, Opening } from './list.ts';
import type { ResponseCounts } from './marks.ts';
import { ensure, type Sentences } from './sentences.ts';

interface RollChanges {
  readonly published: Weight;
  readonly removed: Weight;
  readonly added: Weight;
  /** The number of roll corrections. Defaults to 1 if people or area changed, since the text then omits it. */
  readonly rollVersions: number;
}

/** Changes that staff made in the 30 days before publication. */
interface EarlierChanges {
  readonly removed: number;
  readonly added: number;
  readonly numbers: number;
  readonly isRollErased: boolean;
}

export interface Disclosure {
  /** The verdict using the roll at the time of publication, if it differs. */
  readonly verdictAsPublished: MatterVerdict | undefined;
  /** The verdict if owners' direct responses took priority, if it differs. */
  readonly verdictByOwnLines: MatterVerdict | undefined;
  readonly electorate: RollChanges & { readonly renamed: number; readonly numbersChanged: number };
  readonly earlier: EarlierChanges;
  readonly lines: ResponseCounts;
  readonly ending: 'early' | 'during_late_entry' | 'by_itself' | 'cancelled';
}

export function readDisclosure(text: Sentences, opening: Opening, end: End): Disclosure {
  // The order of these properties matters, because each one consumes the next sentences.
  return {
    verdictAsPublished: text.takeVerdict('请注意：结果取决于发布以后对名册的更正。按发布时的名册计算'),
    verdictByOwnLines: text.takeVerdict(
      '请注意：如果不算发布以后更改或补登的手机号发来的答复，并且以业主自己用手机作的答复为准',
    ),
    electorate: {
      ...readRollChanges(text, end.totals?.entitled ?? ZERO),
      renamed: text.takeCount('有 # 户在发布以后改了姓名或共有人。'),
      numbersChanged: text.takeCount('有 # 户的手机号在发布以后由工作人员更改或补登。'),
    },
    earlier: readEarlierChanges(text),
    lines: readResponseCounts(text),
    ending: readEnding(text, opening, end),
  };
}

function readRollChanges(text: Sentences, entitled: Weight): RollChanges {
  const numbers = text.takeNumbers(
    '发布时共有业主 # 人、% 平方米。此后更正名册，减少 # 人、% 平方米，增加 # 人、% 平方米（过户或改了面积的，减少和增加各算一次）。',
  );
  if (numbers) {
    const weightAt = (index: number): Weight => ({
      people: BigInt(numbers[index] ?? 0),
      area: BigInt(numbers[index + 1] ?? 0),
    });
    const changes = { published: weightAt(0), removed: weightAt(2), added: weightAt(4), rollVersions: 1 };
    ensure(!equals(changes.removed, ZERO) || !equals(changes.added, ZERO));
    return changes;
  }

  const rollVersions = text.takeCount('进行期间名册更正过 # 次，最后的人数和面积与发布时相同。');
  ensure(rollVersions > 0 || text.take('从发布到截止，业主的人数和面积没有变动。'));
  return { published: entitled, removed: ZERO, added: ZERO, rollVersions };
}

function readEarlierChanges(text: Sentences): EarlierChanges {
  const erased = text.takeNumbers(
    '发布前 30 天内名册有没有增减，因为当时的名册已过保存期限，无法核对；有 # 户更改或补登了手机号。',
  );
  if (erased) return { removed: 0, added: 0, numbers: erased[0] ?? 0, isRollErased: true };

  const counts = text.takeNumbers('发布前 30 天内，名册减少 # 户，增加 # 户；有 # 户更改或补登了手机号。');
  ensure(!counts || counts.some((count) => count > 0));
  const [removed = 0, added = 0, numbers = 0] = counts ?? [];
  return { removed, added, numbers, isRollErased: false };
}

function readResponseCounts(text: Sentences): ResponseCounts {
  const methodCounts = text.takeNumbers('答复的方式：手机 # 户；由工作人员登记的，上门 # 户、纸质 # 户、委托 # 户。');
  ensure(methodCounts);
  const [phone = 0, door = 0, paper = 0, mandate = 0] = methodCounts;

  const ownReplaced = text.takeCount('有 # 户的手机答复被工作人员登记的答复或撤回取代。');
  const enteredCorrected = text.takeCount(
    '有 # 户，工作人员注明是录入时写错、后来照纸更正的，按更正后的算。更正前后的记录都留着，街道和社区可以查。',
  );
  const differing = text.takeCount(
    '有 # 户，工作人员先后登记了不一样的答复，按签字日期最晚的一份算。每一份都留着，街道和社区可以查。',
  );
  return {
    phone,
    door,
    paper,
    mandate,
    ownReplaced,
    enteredCorrected,
    enteredReplaced: enteredCorrected + differing,
    enteredLate: text.takeCount('有 # 户是截止以后补录的。'),
    fromChangedNumbers: text.takeCount('有 # 户用发布以后更改或补登的手机号作了答复（撤回答复的也算在内）。'),
    heldBack: text.takeCount('有 # 户已用原手机号答复，改号以后的答复没有计入。'),
  };
}

function readEnding(text: Sentences, opening: Opening, end: End): Disclosure['ending'] {
  if (end.state === 'cancelled') return 'cancelled';
  if (end.endedAt < opening.closesAt) {
    ensure(text.take('由工作人员在截止时间以前结束。'));
    return 'early';
  }

  if (text.take('补录期满，由系统自动结束。')) return 'by_itself';
  ensure(text.take('截止以前签好的答复，截止以后还可以补录两天；工作人员没有等满两天就结束了。'));
  return 'during_late_entry';
}
