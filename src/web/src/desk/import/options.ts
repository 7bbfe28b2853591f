/** Builds the labelled answers to a question, both those that the server offers and those that the user types in. */
import { area, count } from '../../base/figures.ts';
import type { Schema } from '../../base/query.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import { kindOf, questionOf, type InputField, type Cause } from './causes.ts';

type Question = Schema<'ImportQuestion'>;
type Answer = Schema<'OfferedAnswer'>;

export interface Option {
  readonly key: string;
  readonly name: Bilingual;
  /** Describes the consequence of choosing this answer. */
  readonly effect?: Bilingual | undefined;
  /** Hides the answer until the user asks for more options. */
  readonly isRare: boolean;
  /** The number of other questions that this answer also fits. `alikeName` labels the way to apply it to them too. */
  readonly alike: number;
  readonly alikeName: Bilingual;
  /** Whether the answer applies to those questions too, unless the user limits it to this one. */
  readonly startsWithAll: boolean;
  readonly answer?: Answer;
  readonly typing?: { readonly row: Schema<'QuestionRow'>; readonly blanks: readonly InputField[] };
}

const ORDINALS = [
  bilingual('一', 'first'),
  bilingual('二', 'second'),
  bilingual('三', 'third'),
  bilingual('四', 'fourth'),
  bilingual('五', 'fifth'),
  bilingual('六', 'sixth'),
];
const WORDS: Readonly<Record<string, Bilingual>> = {
  住宅: bilingual('是住宅', 'A home'),
  商铺: bilingual('是商铺', 'A shop'),
  车位: bilingual('是车位', 'A parking space'),
  储藏: bilingual('是储藏室', 'A storage room'),
  未售: bilingual('没有卖出', 'Not sold'),
  未交付: bilingual('卖了，没交房', 'Sold, not handed over'),
  已售: bilingual('已经卖出，交了房', 'Sold and handed over'),
};
const CONFIRMED: Readonly<Record<string, Bilingual>> = {
  odd_place: bilingual('房号就是这样的', 'The flat number is correct'),
  id_check_digit: bilingual('证件上就是这样', 'It matches the document'),
  area_implausible: bilingual('面积没有错', 'The area is right'),
  name_picture: bilingual('图片不是字，姓名是全的', 'The name is complete without the picture'),
  owner_deceased: bilingual('还没过户，先这样收', 'Not transferred yet: keep the listed owner'),
  minor_without_guardian: bilingual('先收进名册，监护人以后再补', 'Accept it and add the guardian later'),
};
const CORRECT_AS_WRITTEN = bilingual('没有错，就是这样', 'It is correct as written');

const ordinalOf = ({ position }: Answer): Bilingual => ORDINALS[position ?? 0] ?? bilingual('', '');

function formatKeptRowLabel(question: Question, answer: Answer): Bilingual {
  const names = answer.names.join('、');
  const row = question.rows[answer.position ?? 0];
  const isOneOwner = question.rows.every((other) => other.names === row?.names);
  if (row && (isOneOwner || !names)) return bilingual(`按第 ${row.line} 行收`, `Use line ${row.line}`);

  // Files do not always list the former owner first, so the label for the first row does not mention a sale.
  if (answer.matches_remark || answer.position !== 0)
    return bilingual(`已经过户，是${names}的`, `Sold: it belongs to ${names}`);
  return bilingual(`还是${names}的`, `It belongs to ${names}`);
}

function formatAnswerLabel(cause: Cause, question: Question, answer: Answer): Bilingual {
  const kind = kindOf(cause);
  const names = answer.names.join('、');

  switch (answer.kind) {
    case 'confirm':
      if (kind === 'outdated') return bilingual(`还是${names}的，照样收`, `It still belongs to ${names}`);
      if (kind === 'two_owners_unclear' && cause.column === 'name')
        return bilingual(`业主就写“${names}”`, `The owner is “${names}”`);
      return CONFIRMED[kind] ?? CORRECT_AS_WRITTEN;
    case 'no_number':
      return cause.topic
        ? bilingual('不清楚，先不写号码', 'Not sure. Leave the ID number blank for now')
        : bilingual('先不写号码，收进名册', 'Accept it without an ID number for now');
    case 'number_of':
      if (kind !== 'one_number') return bilingual(`是${names}的`, `It belongs to ${names}`);
      return bilingual(`是第${ordinalOf(answer).zh}位${names}的`, `The ${ordinalOf(answer).en} owner’s, ${names}`);
    case 'same_person':
      return bilingual(`是同一个人，叫${names}`, `One person, called ${names}`);
    case 'names':
      return bilingual(`是 ${answer.names.length} 位：${names}`, `${answer.names.length} in total: ${names}`);
    case 'owner_unknown':
      return kind === 'outdated'
        ? bilingual('换了业主，还不知道是谁', 'It has a new owner, who is not known yet')
        : bilingual('业主暂时不详，先收进名册', 'Owner unknown for now: keep the flat');
    case 'word':
      return WORDS[answer.word ?? ''] ?? CORRECT_AS_WRITTEN;
    case 'keep_row':
      return formatKeptRowLabel(question, answer);
    case 'together':
      return question.rows.length === 2
        ? bilingual('两人共有', 'They own it together')
        : bilingual('几人共有', 'They own it together');
    case 'drop_row':
      return kind === 'outdated'
        ? bilingual('这一行是旧的记录', 'This row is an old record')
        : bilingual(`只有${names}不是业主`, `Everyone except ${names} is an owner`);
    case 'leave_out':
      return kind === 'outdated'
        ? bilingual('这套房不该在名册里', 'This flat does not belong on the roll')
        : bilingual('这一行不收', 'Leave this row out');
  }
}

function describeEffect(
  cause: Cause,
  question: Question,
  { kind, left_out: lines, area_centi_m2: size }: Answer,
): Bilingual | undefined {
  if (kind === 'leave_out')
    return bilingual(`第 ${question.line} 行不进名册，也就没有这一票`, `Line ${question.line} gets no vote`);
  if (lines.length > 0) return bilingual(`第 ${lines.join('、')} 行不收`, `Left out: line ${lines.join(', ')}`);
  if (kind === 'owner_unknown')
    return bilingual(
      '记作“待查”，计入总数；业主登记以后就能投票',
      'The flat counts towards the totals, and its owner can vote after registering',
    );
  if (kind === 'number_of' && cause.topic === 'number_twice')
    return bilingual('别人先不写号码', 'The other owners’ ID numbers stay blank for now');
  if (kind === 'confirm' && cause.code === 'owner_deceased')
    return bilingual(
      '写明了是哪位业主的，记为已故，继承人登记后投票',
      'If the file says which owner has died, this is recorded, and the heirs can vote after registering',
    );
  if (kind !== 'together') return undefined;
  if (size) return bilingual(`算一票，面积 ${area(size).zh}`, `One vote, with an area of ${area(size).en}`);
  return bilingual(
    `${question.rows.length === 2 ? '两' : '几'}行合成一户，算一票`,
    'The rows become one flat, with one vote',
  );
}

/** The suffix of the stored reason when some of a flat's rows are left out but the flat is kept. */
export const FLAT_STAYS = '这套房没有去掉';

/**
 * Returns the reason to store with a decision whose actions alone would be misleading. It contains no names, because
 * not all users may see them.
 */
export function recordAnswer(cause: Cause, question: Question, answer: Answer): string {
  if (answer.kind === 'number_of' && kindOf(cause) === 'one_number') return `证件号码是第${ordinalOf(answer).zh}位的`;
  if (answer.kind === 'drop_row') return `按别的行收，${FLAT_STAYS}`;
  if (answer.kind !== 'keep_row') return '';
  if (answer.matches_remark) return `已经过户，收的是新业主，${FLAT_STAYS}`;
  return `按第 ${question.rows[answer.position ?? 0]?.line ?? question.line} 行收，${FLAT_STAYS}`;
}

function labelApplyToAll(cause: Cause, answer: Answer): Bilingual {
  const others = count(answer.alike);
  if (answer.kind === 'keep_row')
    return bilingual(
      `选这个，备注写明新业主的另 ${others} 套，也只收新业主`,
      `Choose this, also for other flats whose remarks mention a new owner (${others})`,
    );
  if (answer.kind === 'number_of') {
    return bilingual(
      `选这个，另外 ${others} 行也算第${ordinalOf(answer).zh}位的`,
      `Choose this, and assign the ID number to the ${ordinalOf(answer).en} owner in the other rows (${others})`,
    );
  }
  return bilingual(
    `选这个，另外 ${others} ${cause.code === 'unit_twice' ? '套' : '行'}也这样`,
    `Choose this, also for the others (${others})`,
  );
}

function listManualOptions(cause: Cause, question: Question): Option[] {
  const { typing } = questionOf(cause);
  if (!typing) return [];

  // Where rows contradict each other, any of them may be the mistyped one.
  const isAboutAll = cause.code === 'unit_twice' || cause.topic === 'number_twice';
  const hasOtherRow = cause.topic === 'outdated' && question.rows.length > 1;
  const alike = typing.alike ? question.count - 1 : 0;

  return question.rows.slice(0, isAboutAll ? undefined : 1).map((row) => ({
    key: `typed:${row.table}:${row.line}`,
    name: isAboutAll
      ? bilingual(`第 ${row.line} 行的${typing.name.zh}`, `Line ${row.line}: ${typing.name.en}`)
      : typing.name,
    isRare: typing.rare ?? hasOtherRow,
    alike,
    alikeName: bilingual(`另外 ${count(alike)} 行也这样填`, `Apply to the other rows (${count(alike)})`),
    startsWithAll: false,
    typing: { row, blanks: typing.blanks },
  }));
}

/** Lists all answers to a question, with the rare ones last. */
export function listOptions(cause: Cause, question: Question): Option[] {
  const offered = question.answers.map(
    (answer): Option => ({
      key: answer.id,
      name: formatAnswerLabel(cause, question, answer),
      effect: describeEffect(cause, question, answer),
      isRare: answer.kind === 'leave_out' && cause.topic !== 'outdated',
      alike: answer.alike,
      alikeName: labelApplyToAll(cause, answer),
      // A file without names needs one answer, not one for each flat.
      startsWithAll: cause.code === 'owner_missing' && answer.kind === 'owner_unknown' && answer.alike > 0,
      answer,
    }),
  );

  const all = [...listManualOptions(cause, question), ...offered];
  return [...all.filter(({ isRare }) => !isRare), ...all.filter(({ isRare }) => isRare)];
}
