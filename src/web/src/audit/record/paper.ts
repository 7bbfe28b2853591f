/**
 * The sheet of the paper ballots, `paper.json` (protocol.md Part I section 13): plain totals by people and area, signed and logged before
 * the trustees agree on what they decrypt.
 *
 * The papers themselves stay with the tellers; but who voted on paper stands in the log, so each total must be one that some of these
 * voters can have given.
 */
import type { VerifyingKey } from '../../crypto/ed25519.ts';
import type { Parameters, Question } from '../../crypto/election.ts';
import { Reader } from '../../crypto/json.ts';
import { openJws } from '../../crypto/jws.ts';
import { digestText, wholeNumber, type DigestText } from '../json.ts';
import { isWithinBounds, toAreaBounds, totalOf, type AreaBounds } from '../outcome/area-bounds.ts';
import { equals, isWithin, readWeight, sumOf, type Weight } from '../outcome/weight.ts';
import { nth, said, type Said } from '../said.ts';
import type { History } from './log.ts';
import { isPlainName } from './text.ts';

/** How many papers there are of each kind. */
interface Serials {
  /** 印制: issued + unused. 发出: returned + outstanding. 收回: valid + void + duplicate. */
  readonly printed: number;
  readonly issued: number;
  readonly unused: number;
  readonly returned: number;
  readonly outstanding: number;
  /** 有效: its voter took part. 作废: came back, but does not count. 重复: stays sealed. */
  readonly valid: number;
  readonly void: number;
  readonly duplicate: number;
}

/** The papers' answers to one question of the election. */
export interface Counted {
  /** Those who chose each answer, in its order. */
  readonly options: readonly Weight[];
  readonly valid: Weight;
  readonly blank: Weight;
  readonly invalid: Weight;
}

export interface Sheet {
  readonly phi: string;
  readonly serials: Serials;
  /** Two tellers, and when each entered the totals. Absent only if no envelope came back. */
  readonly tellers: readonly { readonly name: string; readonly entered: number }[] | undefined;
  /** One entry for each question of the election, in its order. */
  readonly questions: readonly Counted[];
}

const MAX_NAME = 64;

/** Reads the bytes of `paper.json`, signed with `key`. */
export const readSheet = (bytes: Uint8Array, key: VerifyingKey): Sheet => toSheet(new Reader(openJws('paper', key, bytes)));

export function toSheet(reader: Reader): Sheet {
  const fields = reader.fields(['phi', 'serials', 'questions'], ['counting']);
  const serials = fields.serials.fields([
    'printed',
    'issued',
    'unused',
    'returned',
    'outstanding',
    'valid',
    'void',
    'duplicate',
  ]);
  return {
    phi: fields.phi.text(),
    serials: {
      printed: wholeNumber(serials.printed),
      issued: wholeNumber(serials.issued),
      unused: wholeNumber(serials.unused),
      returned: wholeNumber(serials.returned),
      outstanding: wholeNumber(serials.outstanding),
      valid: wholeNumber(serials.valid),
      void: wholeNumber(serials.void),
      duplicate: wholeNumber(serials.duplicate),
    },
    tellers: fields.counting && tellers(fields.counting),
    questions: fields.questions.list((own) => {
      const { options, valid, blank, invalid } = own.fields(['options', 'valid', 'blank', 'invalid']);
      return {
        options: options.list(readWeight),
        valid: readWeight(valid),
        blank: readWeight(blank),
        invalid: readWeight(invalid),
      };
    }),
  };
}

function tellers(reader: Reader): NonNullable<Sheet['tellers']> {
  const { tellers: list, scan } = reader.fields(['tellers', 'scan']);
  digestText(scan);
  const both = list.list((own) => {
    const { name, entered } = own.fields(['name', 'entered']);
    return { name: name.text(), entered: wholeNumber(entered) };
  });
  return both.length === 2 ? both : list.refuse('two tellers');
}

/** Checks that the log names the sheet. `own` is the digest of `paper.json`. */
export function listLogFaults(own: DigestText | undefined, { sheet }: History): Said[] {
  if (!sheet) return [said('公开记录里没有计票单', 'the log has no paper tally sheet')];
  return sheet.sha256 === own ? [] : [said('不是公开记录里登记的那份计票单', 'the tally sheet does not match the digest in the log')];
}

/**
 * Everything else in which a sheet does not fit the log, the roll and itself. `areas` are those of the voters on
 * paper, in any order. Does not expect the sheet in the log, which ends before any recount.
 */
export function contentFaults(
  sheet: Sheet,
  own: DigestText | undefined,
  election: Parameters,
  phi: string,
  history: History,
  areas: readonly bigint[],
): Said[] {
  const isMisdated = history.facts?.addenda.some((one) => one.kind === 'sheet_misdated' && one.sheet === own) ?? false;
  const earliest = isMisdated ? undefined : history.closed;

  const faults: Said[] = [];
  if (sheet.phi !== phi) faults.push(said('是另一次表决的计票单', 'phi: belongs to another election'));
  faults.push(...serialFaults(sheet.serials, areas.length), ...tellerFaults(sheet, earliest));
  const { questions } = election;
  const shape =
    sheet.questions.length === questions.length &&
    questions.every(({ answers }, index) => sheet.questions[index]?.options.length === answers.length);
  if (!shape) {
    return [
      ...faults,
      said('题目或选项的数目与选票不同', 'questions: expected one total for each answer of the election'),
    ];
  }
  const voters = toAreaBounds(areas);
  sheet.questions.forEach((counted, at) => faults.push(...totalFaults(at, counted, questions[at] as Question, voters)));
  return faults;
}

/** Whether the papers balance. */
function serialFaults(serials: Serials, voters: number): Said[] {
  const { printed, issued, unused, returned, outstanding, valid, void: spoilt, duplicate } = serials;
  const is = (whole: number, ...parts: number[]): boolean =>
    BigInt(whole) === parts.reduce((sum, part) => sum + BigInt(part), 0n);
  const checks: readonly (readonly [boolean, string, string])[] = [
    [is(printed, issued, unused), '印制数不等于发出加未用', 'serials: printed does not equal issued + unused'],
    [is(issued, returned, outstanding), '发出数不等于收回加未收回', 'serials: issued does not equal returned + outstanding'],
    [
      is(returned, valid, spoilt, duplicate),
      '收回数不等于有效、作废与重复之和',
      'serials: returned does not equal valid + void + duplicate',
    ],
    [
      valid === voters,
      `有效纸质选票 ${valid} 张，公开记录里却有 ${voters} 人`,
      `serials: ${valid} valid paper ballots, but the log has ${voters} paper voters`,
    ],
  ];
  return checks.filter(([good]) => !good).map(([, zh, en]) => said(zh, en));
}

/** Whether two different tellers are named who counted after the close. */
function tellerFaults({ tellers: named, serials }: Sheet, closed: number | undefined): Said[] {
  if (!named) {
    return serials.returned > 0
      ? [said('有纸质选票收回，却没有写计票人', 'counting: paper ballots were returned, but no tellers are named')]
      : [];
  }
  const faults: Said[] = [];
  if (named[0]?.name === named[1]?.name || !named.every(({ name }) => isPlainName(name, MAX_NAME))) {
    faults.push(said('要有两位不同的计票人', 'counting: expected the names of two tellers'));
  }
  named.forEach(({ entered }, teller) => {
    if (closed === undefined || entered >= closed) return;
    faults.push(
      said(`第 ${nth(teller)} 位计票人在截止前就录入`, `counting.tellers[${teller}]: entered before voting closed`),
    );
  });
  return faults;
}

/** Whether the totals of a question can be those of the voters on paper. */
function totalFaults(question: number, { options, valid, blank, invalid }: Counted, asked: Question, voters: AreaBounds): Said[] {
  const faults: Said[] = [];
  const fail = (zh: string, en: string): void => {
    faults.push(said(`第 ${nth(question)} 题${zh}`, `questions[${question}]${en}`));
  };
  if (!equals(sumOf([valid, blank, invalid]), totalOf(voters))) {
    fail('：有效、空白、无效之和不等于全部纸质选票', ': valid + blank + invalid does not equal the total for paper voters');
  }
  const fields: readonly (readonly [string, Weight])[] = [
    ['valid', valid],
    ['blank', blank],
    ['invalid', invalid],
    ...options.map((weight, answer) => [`options[${answer}]`, weight] as const),
  ];
  for (const [field, weight] of fields) {
    if (isWithinBounds(voters, weight)) continue;
    fail(
      ` ${field}：用纸质选票的业主凑不出这样的人数和面积`,
      `.${field}: no subset of the paper voters adds up to this headcount and area`,
    );
  }
  options.forEach((weight, answer) => {
    if (isWithin(weight, valid)) return;
    fail(`第 ${nth(answer)} 项：超过了有效的纸质选票`, `.options[${answer}]: exceeds the valid paper ballots`);
  });
  // Each valid paper has min to max answers, whoever gave it: so for people, and for area as well.
  const { min, max } = asked;
  const within = (of: (weight: Weight) => bigint): boolean => {
    const sum = options.reduce((total, weight) => total + of(weight), 0n);
    return sum >= of(valid) * BigInt(min) && sum <= of(valid) * BigInt(max);
  };
  if (!within(({ people }) => people) || !within(({ area }) => area)) {
    fail(`：合计与“每张选 ${min} 到 ${max} 项”不符`, `.options: must add up to ${min} to ${max} for each valid paper ballot`);
  }
  return faults;
}
