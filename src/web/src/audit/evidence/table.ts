/** Checks `table.csv` by rebuilding each row from the recount. See "The table" in docs/spec/evidence.md. */
import { textOf } from '../../crypto/bytes.ts';
import { squareMetres } from '../outcome/weight.ts';
import { labelExtent } from '../record/agenda.ts';
import type { ConsultationEvidence } from './audit.ts';
import type { CountedResponse } from './count.ts';
import type { Line } from './list.ts';
import type { Mark } from './marks.ts';
import { labelQuestions, labelScope, listPlaceholders, type Labels } from './opening.ts';
import { toLocalDate, UTC_OFFSETS } from './times.ts';

const BYTE_ORDER_MARK = '\ufeff';
const VOTER_HEADINGS = ['房号', '姓名', '面积（平方米）'];
const SALT_ROW = /^"随机数（使别人不能从校验码猜出内容）","[0-9a-f]{32}"\r\n$/;
const METHOD_LABELS: Readonly<Record<Line['way'], string>> = {
  phone: '手机',
  door: '上门',
  paper: '纸质',
  mandate: '委托',
};
export const MARKS: Readonly<Record<Mark, string>> = {
  changed_number: '号码改过',
  entered_late: '截止后补录',
  kept_over_changed_number: '改号后另有答复，未计入',
  replaces_own_line: '取代了手机答复',
  replaces_entered_line: '改过登记',
  entered_again: '撤回后重新登记',
  remembered: '未另收验证码',
};

const quote = (cell: string): string => `"${cell.replace(/^[=+@-]/, "'$&").replace(/"/g, '""')}"`;

/** The rows of a table that have not been compared yet. */
class Rows {
  rest: string;

  constructor(text: string) {
    this.rest = text;
  }

  /** Consumes the next row if it has exactly these cells. */
  take(cells: readonly string[]): boolean {
    const row = `${cells.map(quote).join(',')}\r\n`;
    if (!this.rest.startsWith(row)) return false;

    this.rest = this.rest.slice(row.length);
    return true;
  }

  /** Reads `count` cells of the next row. It is lenient, because they are then passed to `take`. */
  peek(firstColumn: number, count: number): string[] {
    const cells: string[] = [];
    let start = 1;
    while (cells.length < firstColumn + count) {
      let end = this.rest.indexOf('"', start);
      while (end >= 0 && this.rest[end + 1] === '"') end = this.rest.indexOf('"', end + 2);

      cells.push(end < 0 ? '' : this.rest.slice(start, end).replace(/""/g, '"'));
      start = end < 0 ? this.rest.length : end + '","'.length;
    }
    return cells.slice(firstColumn);
  }
}

export function agreesWithCount(
  csv: Uint8Array,
  list: ConsultationEvidence,
  counted: readonly CountedResponse[],
): boolean {
  const text = textOf(csv);
  if (!text?.startsWith(BYTE_ORDER_MARK)) return false;

  const { opening, wording } = list;
  const placeholders = listPlaceholders(opening);
  const matches = (labels: Labels | undefined, offset: number): boolean => {
    const rows = new Rows(text.slice(BYTE_ORDER_MARK.length));
    // A recorded vote has fixed options, so they can be checked even without its wording.
    const optionLabels = opening.purpose === 'signed_vote' ? placeholders : labels;
    return (
      takeHeader(rows, list, labels) && takeVoters(rows, counted, optionLabels, offset) && SALT_ROW.test(rows.rest)
    );
  };

  const candidates: (Labels | undefined)[] = wording ? [wording, placeholders] : [undefined];
  return candidates.some((labels) => UTC_OFFSETS.some((offset) => matches(labels, offset)));
}

/** Consumes the title and header rows. Without `labels`, any title and question text is accepted. */
function takeHeader(rows: Rows, { opening, end }: ConsultationEvidence, labels: Labels | undefined): boolean {
  const scope = opening.extent.length > 0 ? `（限${labelScope(opening)}业主）` : '';
  if (!rows.take(labels ? [`${end.estate} ${labels.title}${scope}`] : rows.peek(0, 1))) return false;

  const questions = labels
    ? labelQuestions(labels, opening)
    : rows.peek(VOTER_HEADINGS.length, opening.questions.length);
  return rows.take([...VOTER_HEADINGS, ...questions, '日期', '方式']);
}

function takeVoters(
  rows: Rows,
  counted: readonly CountedResponse[],
  labels: Labels | undefined,
  offset: number,
): boolean {
  const seen = new Map<string, string>();

  return counted.every(({ voter, line, marks }) => {
    const date = toLocalDate(line.signedAt, offset);
    const choices = labels ? formatChoices(line, labels) : readChoices(rows, line, seen);
    if (date === undefined || !choices) return false;

    const flats = voter.units.map((unit) => labelExtent([unit]) + unit.room).join('、');
    const cells = [flats, voter.names.join('、'), squareMetres(BigInt(voter.area)), ...choices, date];
    if (rows.take([...cells, describeMethod(line, marks)])) return true;
    // A response does not record whether it came from a remembered browser, so accept that flag too.
    return line.sender !== undefined && rows.take([...cells, describeMethod(line, [...marks, 'remembered'])]);
  });
}

const formatChoices = ({ answers }: Line, { questions }: Labels): string[] =>
  answers.map((chosen, question) => chosen.map((option) => questions[question]?.options[option]).join('；'));

/** Reads the answers in the next row. The same answer must have the same label in every row. */
function readChoices(rows: Rows, { answers }: Line, seen: Map<string, string>): string[] | undefined {
  const cells = rows.peek(VOTER_HEADINGS.length, answers.length);
  for (const [question, chosen] of answers.entries()) {
    const key = JSON.stringify([question, chosen]);
    const cell = cells[question] ?? '';
    if ((seen.get(key) ?? cell) !== cell || (cell === '') !== (chosen.length === 0)) return undefined;
    seen.set(key, cell);
  }
  return cells;
}

function describeMethod({ way, petition }: Line, marks: readonly Mark[]): string {
  const names = marks.map((mark) => MARKS[mark]);
  if (petition?.isFromChangedNumber) names.push(MARKS.changed_number);
  if (petition?.isEnteredAgain) names.push(MARKS.entered_again);
  return names.length > 0 ? `${METHOD_LABELS[way]}（${names.join('；')}）` : METHOD_LABELS[way];
}
