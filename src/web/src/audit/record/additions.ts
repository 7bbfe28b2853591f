/** Reads and checks what version 2 adds to a package. */
import { UUID } from '../../crypto/election.ts';
import { Fault } from '../../crypto/fault.ts';
import type { Reader } from '../../crypto/json.ts';
import { digestText, readTexts, wholeNumber } from '../json.ts';
import type { Subject } from '../outcome/law.ts';
import { covers, NONE_ABSTAIN, type Annex, type ChoiceItem, type Offer, type Part } from './agenda.ts';
import { checkCount, checkDistinct, checkLine, checkText, ensure, NAME, TITLE } from './package-fault.ts';
import type { Package } from './package.ts';

const MAX_OFFERS = 9;
const MAX_COLUMNS = 8;
const MAX_ANNEXES = 20;
const MAX_PARTS = 200;
/** The maximum amount, in fen. */
const MAX_AMOUNT = 1e12;
/** The maximum number of characters in a comparison table cell. */
const MAX_CELL_LENGTH = 1_000;
/** These subjects bind every owner, so the whole community must vote on them. */
const COMMUNITY_WIDE_SUBJECTS: readonly Subject[] = [
  'committee',
  'property_company',
  'rules_of_procedure',
  'management_rules',
];

/** Reads an optional list. The canonical encoding omits empty lists. */
function readOptional<T>(reader: Reader | undefined, read: (entry: Reader) => T): T[] {
  const entries = reader?.list(read);
  if (entries?.length === 0) throw new Fault('json', 'an empty list must be left out');
  return entries ?? [];
}

export const readAnnexes = (reader: Reader | undefined): Annex[] =>
  readOptional(reader, (entry) => {
    const { title, sha256, bytes } = entry.fields(['title', 'sha256', 'bytes']);
    return { title: title.text(), sha256: digestText(sha256), bytes: wholeNumber(bytes) };
  });

export const readExtent = (reader: Reader | undefined): Part[] =>
  readOptional(reader, (entry) => {
    const { building, stair } = entry.fields(['building'], ['stair']);
    return { building: building.text(), ...(stair && { stair: stair.text() }) };
  });

/** The fields shared by proposals and options. */
export type Cost = Pick<Offer, 'amount' | 'annexes'>;

export const readCost = ({ amount, annexes }: { readonly amount?: Reader; readonly annexes?: Reader }): Cost => ({
  ...(amount && { amount: wholeNumber(amount) }),
  annexes: readAnnexes(annexes),
});

export function readOffer(reader: Reader): Offer {
  const fields = reader.fields(['name', 'cells'], ['amount', 'annexes']);
  return { name: fields.name.text(), cells: readTexts(fields.cells), ...readCost(fields) };
}

type Content = Omit<Package, 'digest'>;

/**
 * A package must use the lowest version that supports its content, so that older verifiers can read it where possible.
 */
export function checkVersion(version: number, { extent, annexes, follows, items }: Content): void {
  const used = [
    extent.length > 0 && 'extent',
    annexes.length > 0 && 'annexes',
    follows !== undefined && 'follows',
    ...items.map((item, index) => {
      if (item.type === 'committee') return false;
      const field =
        item.type === 'choice'
          ? 'type'
          : item.amount !== undefined
            ? 'amount'
            : item.annexes?.length
              ? 'annexes'
              : item.subject === 'committee' && 'subject';
      return field && `items[${index}].${field}`;
    }),
  ];
  const path = used.find((field) => field !== false);

  ensure(version === 1 || version === 2, 'version', `不认识版本 ${version}`, `version ${version} is not supported`);
  if (!path)
    return ensure(
      version === 1,
      'version',
      '没有用到版本 2 的内容，应写版本 1',
      'must be 1, because no version 2 feature is used',
    );
  if (path.endsWith('.subject'))
    ensure(version === 2, path, '选举业主委员会不能写成一般事项', 'a proposal cannot be a committee election');
  ensure(version === 2, path, '版本 1 不能有这项内容', 'not allowed in version 1');
}

/** Checks the poll's scope, attachments and `follows` reference. */
export function checkPoll({ extent, annexes, follows, items }: Content): void {
  checkCount('extent', extent.length, MAX_PARTS, 0);
  extent.forEach((part, index) => {
    const path = `extent[${index}]`;
    checkLine(`${path}.building`, part.building, NAME);
    if (part.stair !== undefined) checkLine(`${path}.stair`, part.stair, NAME);
    const isDisjoint = !extent.slice(0, index).some((earlier) => covers([earlier], part) || covers([part], earlier));
    ensure(isDisjoint, path, '与前面的楼栋或单元重复', 'overlaps an earlier building or stairwell');
  });

  ensure(
    extent.length === 0 ||
      items.every((item) => item.type !== 'committee' && !COMMUNITY_WIDE_SUBJECTS.includes(item.subject)),
    'extent',
    '业委会、物业公司、议事规则和管理规约要由全小区表决',
    'the whole community must decide on the committee, the property company and its rules',
  );

  checkAnnexes('annexes', annexes);
  ensure(
    follows === undefined || (UUID.test(follows) && follows.length <= NAME),
    'follows',
    '不是一次表决的编号',
    'not a valid poll UUID',
  );
}

export function checkCost(path: string, { amount = 1, annexes }: Cost): void {
  ensure(
    amount > 0 && amount <= MAX_AMOUNT,
    `${path}.amount`,
    '金额应大于 0，且不超过 100 亿元',
    'must be more than 0 and at most 10 billion yuan',
  );
  checkAnnexes(`${path}.annexes`, annexes);
}

export function checkChoice(path: string, { subject, annexes, columns, offers }: ChoiceItem): void {
  ensure(
    subject !== 'committee',
    `${path}.subject`,
    '选举业主委员会不能写成一般事项',
    'a choice between options cannot be a committee election',
  );
  checkAnnexes(`${path}.annexes`, annexes);

  checkCount(`${path}.columns`, columns.length, MAX_COLUMNS, 0);
  for (const [index, column] of columns.entries()) checkLine(`${path}.columns[${index}]`, column, NAME);
  checkDistinct(`${path}.columns[]`, columns);

  ensure(
    offers.length >= 2 && offers.length <= MAX_OFFERS,
    `${path}.offers`,
    '应有 2 到 9 个方案',
    '2 to 9 options are required',
  );
  offers.forEach((offer, number) => {
    const offerPath = `${path}.offers[${number}]`;
    checkLine(`${offerPath}.name`, offer.name, NAME);
    ensure(
      !NONE_ABSTAIN.includes(offer.name),
      `${offerPath}.name`,
      '选票上已有“都不同意”和“弃权”',
      'the ballot has 都不同意 and 弃权 already',
    );
    ensure(
      offer.cells.length === columns.length,
      `${offerPath}.cells`,
      '每个比较项目应各有一格',
      'expected one cell for each column',
    );
    for (const [index, cell] of offer.cells.entries()) checkText(`${offerPath}.cells[${index}]`, cell, MAX_CELL_LENGTH);
    checkCost(offerPath, offer);
  });

  const names = offers.map(({ name }) => name);
  checkDistinct(`${path}.offers[].name`, names);
}

function checkAnnexes(path: string, annexes: readonly Annex[] = []): void {
  checkCount(path, annexes.length, MAX_ANNEXES, 0);
  annexes.forEach(({ title, bytes }, index) => {
    checkLine(`${path}[${index}].title`, title, TITLE);
    ensure(bytes > 0, `${path}[${index}].bytes`, '附件是空文件', 'the attachment is empty');
  });

  const digests = annexes.map(({ sha256 }) => sha256);
  checkDistinct(`${path}[].sha256`, digests);
}
