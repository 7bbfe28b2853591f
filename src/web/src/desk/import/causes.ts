/** Plain-language questions for each reason that a row needs review, and the fields for answering them. */
import { count, room } from '../../base/figures.ts';
import type { Schema } from '../../base/query.ts';
import { hasSms } from '../../base/service.ts';
import { bilingualIf } from '../../i18n/conditional.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';

export type Cause = Pick<Schema<'ImportCause'>, 'code' | 'topic' | 'column' | 'word'>;
type Row = Schema<'QuestionRow'>;

/** A field that the user fills in to correct a row. */
export interface InputField {
  readonly column: string;
  readonly name: Bilingual;
  readonly optional?: true;
  /** The expected format, shown after a value is rejected. */
  readonly form?: Bilingual;
}

/** An answer that the user types in. */
interface ManualAnswer {
  readonly name: Bilingual;
  readonly blanks: readonly InputField[];
  /** Whether the same value can be applied to all rows with this problem. */
  readonly alike?: true;
  /** Hides the answer until the user asks for more options. */
  readonly rare?: true;
}

export interface Question {
  readonly name: Bilingual;
  /** The question about one row, as a template for `fillQuestion`. */
  readonly question: Bilingual;
  /** An explanation shown with the question. */
  readonly means?: Bilingual;
  readonly typing?: ManualAnswer;
}

const fix = (column: string, text: string): Schema<'RowAction'> => ({ action: 'fix', column, text });

/** Labels a row by its flat, or by its line number if it has no flat. */
export const nameOf = ({ unit, line }: { readonly unit?: Row['unit'] | null; readonly line: number }): Bilingual =>
  unit?.room ? room(unit) : bilingual(`第 ${line} 行`, `line ${line}`);

/** Labels a decision's rows. The line number is included, because an excluded row may have no building. */
export function describeDecidedRows(decision: Parameters<typeof nameOf>[0] & { readonly rows: number }): Bilingual {
  const flat = nameOf(decision);
  const first = decision.unit?.room
    ? bilingual(`${flat.zh}（第 ${decision.line} 行）`, `${flat.en} (line ${decision.line})`)
    : flat;
  return decision.rows === 1
    ? first
    : bilingual(`${first.zh}等 ${count(decision.rows)} 行`, `${count(decision.rows)} rows, from ${first.en}`);
}

/** Fills in a question's placeholders `{flat}`, `{line}`, `{names}` and `{found}`. */
export function fillQuestion({ zh, en }: Bilingual, row: Row): Bilingual {
  const fill = (text: string, flat: string): string => {
    const values: Record<string, string> = { flat, line: String(row.line), names: row.names, found: row.found };
    return text.replace(/\{(\w+)\}/g, (_, name: string) => values[name] ?? '');
  };
  return bilingual(fill(zh, nameOf(row).zh), fill(en, nameOf(row).en));
}

const ID_NUMBER_FIELD: InputField = {
  column: 'id_number',
  name: bilingual('证件号码', 'ID number'),
  form: bilingual(
    '身份证号码和公司的信用代码都是 18 位。',
    'ID card numbers and company registration codes have 18 characters.',
  ),
};
const OWNER_FIELDS: readonly InputField[] = [
  { column: 'name', name: bilingual('业主姓名', "Owner's name") },
  { ...ID_NUMBER_FIELD, name: bilingual('证件号码（没有就空着）', 'ID number (empty if not known)'), optional: true },
];
const ADDRESS_FIELDS: readonly InputField[] = [
  { column: 'building', name: bilingual('楼栋', 'Building'), optional: true },
  { column: 'stair', name: bilingual('单元（没有就空着）', 'Stairwell (empty if there is none)'), optional: true },
  { column: 'room', name: bilingual('房号', 'Flat number') },
];
const AREA_FIELD: InputField = {
  column: 'area',
  name: bilingual('专有面积（㎡）', 'Area (m²)'),
  form: bilingual('面积只写数字，例如 89.56。', 'Write the area as a number, such as 89.56.'),
};
const ENTER_NUMBER: ManualAnswer = {
  name: bilingual('照证件填号码', 'Enter it from the document'),
  blanks: [ID_NUMBER_FIELD],
};
const ENTER_AREA: ManualAnswer = {
  name: bilingual('照房产证或合同填面积', 'Enter the area from the title or the contract'),
  blanks: [AREA_FIELD],
};
const ENTER_OWNER: ManualAnswer = { name: bilingual('填现在的业主', 'Enter the current owner'), blanks: OWNER_FIELDS };
const ENTER_NAMES: ManualAnswer = {
  name: bilingual('照证件填姓名', 'Enter the name from the ID'),
  blanks: [
    { column: 'name', name: bilingual('业主姓名（几位就用顿号分开）', 'Names of all owners, separated by semicolons') },
  ],
};
const ENTER_ADDRESS: ManualAnswer = { name: bilingual('填房号', 'Enter the flat number'), blanks: ADDRESS_FIELDS };
const WITHOUT_NUMBER = bilingualIf(
  hasSms,
  bilingual(
    '没有号码也能投票：开通了短信的，凭名册上的手机号收验证码，否则核对证件；同名的业主，导入后会请您核对是不是同一个人',
    'Owners without an ID number can vote using an SMS code, if available, or by showing their ID. You will be asked whether owners who share a name are one person',
  ),
  bilingual(
    '没有号码也能投票；同名的业主，导入后会请您核对是不是同一个人',
    'Owners can vote without an ID number. You will be asked whether owners who share a name are one person',
  ),
);
const ASK_NUMBER = bilingual('{flat} 的证件号是多少？', 'What is the ID number for {flat}?');
const ASK_AREA = bilingual('{flat} 的面积是多少？', 'What is the area of {flat}?');
const ASK_OWNERS = bilingual('{flat} 有哪几位业主？', 'Who are the owners of {flat}?');
const ASK_OWNER = bilingual('{flat} 现在是谁的？', 'Who owns {flat} now?');

/**
 * The questions by topic or code, in the order they are asked. Those that may remove a row come first, so that the user
 * does not correct rows that are then removed.
 */
const QUESTIONS: Readonly<Record<string, Question>> = {
  odd_place: {
    name: bilingual('房号不像房号', 'Unusual flat numbers'),
    question: bilingual('第 {line} 行的房号真是这样的吗？', 'Is the flat name in line {line} correct?'),
    means: bilingual(
      '多半是读错了列：请先看下面的“每一列是什么”',
      'The wrong column may have been read. Check “Columns” below first',
    ),
    typing: ENTER_ADDRESS,
  },
  unit_missing: {
    name: bilingual('看不出是哪套房', 'Which flat is it?'),
    question: bilingual('第 {line} 行是哪套房？', 'Which flat is line {line} about?'),
    means: bilingual(
      '房号没有写，或者被 Excel 变成了日期',
      'The flat number is missing, or Excel turned it into a date',
    ),
    typing: ENTER_ADDRESS,
  },
  outdated: {
    name: bilingual('标着已经不算数', 'Marked as out of date'),
    question: ASK_OWNER,
    typing: { ...ENTER_OWNER, name: bilingual('换了业主，填现在的', 'Enter the new owner') },
  },
  number_twice: {
    name: bilingual('一个证件号，两个姓名', 'One ID number, two names'),
    question: bilingual('这个证件号是谁的？', 'Whose ID number is this?'),
    typing: { name: bilingual('号码抄错了', 'The number is mistyped'), blanks: [ID_NUMBER_FIELD], rare: true },
  },
  unit_twice: {
    name: bilingual('一套房写了两行', 'Several rows for one flat'),
    question: ASK_OWNER,
    typing: { name: bilingual('房号写错了', 'The flat is mistyped'), blanks: ADDRESS_FIELDS, rare: true },
  },
  one_number: {
    name: bilingual('两个人，一个证件号', 'Two people, one ID number'),
    question: bilingual('第 {line} 行的证件号是谁的？', 'Whose ID number is on line {line}?'),
    means: bilingual(
      '不论是谁的，几位都收进名册',
      'Whichever option you choose, all of these owners are added to the roll',
    ),
    typing: {
      name: bilingual(
        '每位的号码都有：按顺序填，用顿号分开',
        'Enter all the ID numbers, in order, with 、 between them',
      ),
      blanks: [ID_NUMBER_FIELD],
      rare: true,
    },
  },
  area_missing: { name: bilingual('没有面积', 'No area'), question: ASK_AREA, typing: { ...ENTER_AREA, alike: true } },
  area_not_positive: {
    name: bilingual('面积是零或负数', 'Areas of zero or less'),
    question: ASK_AREA,
    typing: { ...ENTER_AREA, alike: true },
  },
  area_implausible: {
    name: bilingual('面积不像真的', 'Areas that look wrong'),
    question: ASK_AREA,
    means: bilingual('可能是小数点错了', 'Perhaps the decimal point is wrong'),
    typing: ENTER_AREA,
  },
  owner_placeholder: {
    name: bilingual('没有写业主的姓名', 'Placeholder instead of a name'),
    question: ASK_OWNER,
    means: bilingual(
      '开发商没卖出去的房，填公司全称和信用代码',
      'For an unsold flat, enter the developer’s full name and registration code',
    ),
    typing: { ...ENTER_OWNER, alike: true },
  },
  owner_missing: {
    name: bilingual('没有业主姓名', 'No owner'),
    question: ASK_OWNER,
    means: bilingual('名册上已经有姓名的，不会被去掉', 'Names that are already on the roll are kept'),
    typing: { ...ENTER_OWNER, alike: true },
  },
  owner_deceased: { name: bilingual('业主已经去世', 'Owners who have died'), question: ASK_OWNER, typing: ENTER_OWNER },
  id_lost_digits: {
    name: bilingual('证件号码少了几位', 'Truncated ID numbers'),
    question: ASK_NUMBER,
    means: bilingual('Excel 把号码存成了数字，后几位丢了', 'Excel stored this as a number and dropped the last digits'),
    typing: ENTER_NUMBER,
  },
  id_check_digit: {
    name: bilingual('证件号码不对', 'Invalid ID numbers'),
    question: ASK_NUMBER,
    means: bilingual(
      '这样的号码不存在：可能抄错了，也可能少了或多了几位',
      'This number is invalid. It may have wrong, missing or extra digits',
    ),
    typing: ENTER_NUMBER,
  },
  id_missing: {
    name: bilingual('没有证件号码', 'No ID number'),
    question: ASK_NUMBER,
    means: WITHOUT_NUMBER,
    typing: ENTER_NUMBER,
  },
  name_comma: {
    name: bilingual('外文姓名里有逗号或 &', 'Names with a comma or &'),
    question: ASK_OWNERS,
    typing: { ...ENTER_NAMES, rare: true },
  },
  name_lines: {
    name: bilingual('姓名分成几行写', 'Names on several lines'),
    question: ASK_OWNERS,
    typing: { ...ENTER_NAMES, rare: true },
  },
  name_picture: {
    name: bilingual('姓名里夹着图片', 'Names with a picture'),
    question: bilingual('{flat} 的业主全名是什么？', 'What is the full name of the owner of {flat}?'),
    means: bilingual(
      '图片读不出来，可能是一个生僻字',
      'The picture cannot be read, and may stand for a rare character',
    ),
    typing: ENTER_NAMES,
  },
  two_owners_unclear: {
    name: bilingual('看不出有几位业主', 'How many owners?'),
    question: ASK_OWNERS,
    typing: {
      name: bilingual(
        '重新填：姓名和号码按同样的顺序，用顿号分开',
        'Enter names and ID numbers in the same order, with 、 between them',
      ),
      blanks: OWNER_FIELDS,
    },
  },
  minor_without_guardian: {
    name: bilingual('业主不满 18 岁', 'Owners under 18'),
    question: bilingual('{names}的监护人是谁？', 'Who is the guardian of {names}?'),
    means: bilingual('未成年人由监护人投票', 'The guardian votes for a minor'),
    typing: {
      name: bilingual('填监护人', 'Enter the guardian'),
      blanks: [{ column: 'guardian', name: bilingual('监护人姓名', "Guardian's name") }],
    },
  },
  column_unknown: {
    name: bilingual('不认识的词', 'Unrecognised word'),
    question: bilingual('“{found}”是什么意思？', 'What does “{found}” mean?'),
    means: bilingual(
      '对所有行一起答的，下次导入不再问',
      'If you apply an answer to all rows, it is also used for future imports',
    ),
  },
};

const SHARES: Question = {
  name: bilingual('份额不是一整套', 'Ownership shares that do not total 100%'),
  question: bilingual('{flat} 的份额“{found}”对吗？', 'Is “{found}” the correct ownership share for {flat}?'),
  means: bilingual('可能少写了一位共有人', 'Perhaps a co-owner is missing'),
  typing: {
    name: bilingual('填份额', 'Enter the share'),
    blanks: [
      {
        column: 'share',
        name: bilingual('份额（如 100%）', 'Ownership share (such as 100%)'),
        form: bilingual('份额写成 50% 或 1/2。', 'Enter the ownership share in a form such as 50% or 1/2.'),
      },
    ],
  },
};
const OTHER: Question = {
  name: bilingual('要核对的行', 'Rows to check'),
  question: bilingual('第 {line} 行对吗？', 'Is line {line} right?'),
};

/** The `word` of the cause for ID numbers that are masked with asterisks. */
export const HIDDEN_NUMBER = '****';

export const kindOf = ({ code, topic }: Cause): string => topic ?? code;
export const rankOf = (cause: Cause): number => Object.keys(QUESTIONS).indexOf(kindOf(cause));

function formatCauseWithValue(cause: Cause, word: string): Bilingual {
  if (word === HIDDEN_NUMBER) return bilingual('文件把证件号码遮住了', 'The file hides the ID numbers');
  if (cause.topic === 'outdated') return bilingual(`标着“${word}”`, `Marked “${word}”`);
  if (cause.column === 'use') return bilingual(`用途写的是“${word}”`, `Use: “${word}”`);
  if (cause.column === 'developer') return bilingual(`卖没卖出写的是“${word}”`, `Sale status listed as “${word}”`);
  return bilingual(`业主写的是“${word}”`, `Owner listed as “${word}”`);
}

/** Returns the question to ask for a cause. */
export function questionOf(cause: Cause): Question {
  if (kindOf(cause) === 'two_owners_unclear' && cause.column === 'share') return SHARES;
  const question = QUESTIONS[kindOf(cause)] ?? OTHER;
  return cause.word ? { ...question, name: formatCauseWithValue(cause, cause.word) } : question;
}

/**
 * Converts the entered values to row actions. For a new owner, the previous owner's document type is cleared and the ID
 * number is optional.
 */
export function typed(blanks: readonly InputField[], texts: Readonly<Record<string, string>>): Schema<'RowAction'>[] {
  const textOf = (column: string): string => (texts[column] ?? '').trim();
  const actions = blanks.map(({ column }) => fix(column, textOf(column)));
  if (!blanks.some(({ column }) => column === 'name')) return actions;
  return [...actions, textOf('id_number') ? fix('id_kind', '') : { action: 'confirm', code: 'id_missing' }];
}
