/** Checks the result on the board against the signed tally ("The posted result" in docs/spec/evidence.md). */
import { majorityOf } from '../outcome/law.ts';
import { equals, minus, plus, squareMetres, type Weight } from '../outcome/weight.ts';
import type { BoardEvidence, ConsultationEvidence } from './audit.ts';
import { readDisclosure, type Disclosure } from './disclosure.ts';
import { EvidenceError } from './fault.ts';
import { END, LEAVES } from './files.ts';
import type { Opening, Totals } from './list.ts';
import type { ResponseCounts } from './marks.ts';
import { labelScope, listPlaceholders, SEVERAL, VOTE_OPTIONS, type Labels } from './opening.ts';
import { ensure, Sentences, VERDICT_NAMES } from './sentences.ts';

const PURPOSE_NAMES: Readonly<Record<Opening['purpose'], string>> = {
  opinion: '意见调查',
  comments: '草案意见',
  petition: '联名',
  signed_vote: '记名表决',
};
/** The board removes hints that begin like this from every text, even from a quoted question. */
const TEMPLATE_HINT_START = '【本文按范本起草';
const MIN_ANSWERS_SHOWN = 5;
const ROLE = '(小区工作人员(（负责人）|（成员）)?|街道社区监督|系统管理员|业委会主任|业委会委员)';
const TAKE_DOWN_REMARK = new RegExp(
  `^((附件|正文|标题和正文)在公布以后由${ROLE}撤下，街道和社区可以查看原文|公布的内容曾经撤下过，后来由${ROLE}恢复)。$`,
);

const formatWeight = ({ people, area }: Weight): string => `${people} 人、${squareMetres(area)} 平方米`;
const countResponses = ({ phone, door, paper, mandate }: ResponseCounts): number => phone + door + paper + mandate;

/** Whether each response belongs to exactly one voter. Responses that predate signing may refer to a later roll. */
const hasOneRoll = ({ electorate }: Disclosure, { end }: ConsultationEvidence): boolean =>
  electorate.rollVersions === 0 && end.joined === 0;

/** Returns what the result discloses, unless its text was taken down. */
export function checkResult(
  { leaves, leaf, entry }: BoardEvidence,
  list: ConsultationEvidence,
): Disclosure | undefined {
  const { opening, end } = list;
  const kind = end.totals?.verdict ? 'decision' : 'notice';
  const predatesSigning = leaves.some((item) => item.type === 'start' && leaf.number < item.next);
  if (leaf.kind !== kind || leaf.at !== end.endedAt || predatesSigning)
    throw new EvidenceError('entry_contradicts', LEAVES);
  if (!entry) return undefined;

  const names = end.table === undefined ? [list.digest] : [end.table, list.digest];
  if (entry.names.join() !== names.join() || entry.link !== `lists/${end.list}`)
    throw new EvidenceError('other_end', END);

  const text = new Sentences(entry.text);
  const heading = `${PURPOSE_NAMES[opening.purpose]}${end.totals ? '结果' : '取消'}：`;
  const questions = end.totals && readTotals(text, opening, end.totals);
  ensure(entry.title.startsWith(heading) && matchesWording(list, entry.title.slice(heading.length), questions));

  const disclosure = end.totals ? readCircumstances(text, list, end.totals) : readCancellation(text, list);
  ensure(text.rest.every((line) => TAKE_DOWN_REMARK.test(line)));
  return disclosure;
}

function matchesWording(
  { opening, wording }: ConsultationEvidence,
  title: string,
  questions: Labels['questions'] | undefined,
): boolean {
  if (!wording || JSON.stringify(wording.questions).includes(TEMPLATE_HINT_START)) return true;

  return [wording, listPlaceholders(opening)].some(
    (labels) =>
      labels.title === title && (!questions || JSON.stringify(labels.questions) === JSON.stringify(questions)),
  );
}

/** Reads the sentences up to the verdict, and returns the questions as they quote them. */
function readTotals(text: Sentences, opening: Opening, totals: Totals): Labels['questions'] {
  const { entitled, answered, silent, lapsed, verdict } = totals;
  const scope = opening.extent.length > 0 ? labelScope(opening) : '全小区';
  const turnout = `共有业主 ${formatWeight(entitled)}；答复的 ${formatWeight(answered)}；没有答复的 ${formatWeight(silent)}。`;
  ensure(text.take(`这次${PURPOSE_NAMES[opening.purpose]}已经结束。${scope}${turnout}`));

  const questions = totals.questions.map((sums, index) => {
    const question = text.takeQuotation(`${opening.questions[index]?.allowsSeveral ? SEVERAL : ''}”：`);
    const options = sums.options.map((sum) => text.takeQuotation(`” ${formatWeight(sum)}`));
    if (opening.subject) ensure(options.join() === VOTE_OPTIONS.join());
    if (sums.skipped.people > 0n) ensure(text.take(`没有选的 ${formatWeight(sums.skipped)}`));
    return { text: question, options };
  });
  if (opening.questions.some(({ allowsSeveral }) => allowsSeveral)) {
    ensure(text.take('可多选的题，一位业主选了几项就在每一项里各算一次，各项相加可能多于答复的人数和面积。'));
  }
  if (lapsed > 0) ensure(text.take(`另有 ${lapsed} 人答复以后不再是名册上的业主，没有计入。`));

  if (opening.subject && verdict) {
    const needed = majorityOf(opening.subject) === 'special' ? '四分之三以上' : '过半数';
    const rule = `按《民法典》第 278 条，人数和面积都要有三分之二以上参与，其中${needed}同意。`;
    ensure(text.take(`${rule}结果：${VERDICT_NAMES[verdict]}。`));
    ensure(text.take('异议另行处理，不因表决而消除；即使通过，要办的审批手续仍然要办。'));
  } else {
    ensure(text.take('这不是表决，不产生决定。'));
  }
  return questions;
}

function readCircumstances(text: Sentences, list: ConsultationEvidence, totals: Totals): Disclosure {
  const { opening, end, conduct } = list;
  ensure(text.take('以下情况由系统自动列出，每次都公布，供业主核对：'));
  const disclosure = readDisclosure(text, opening, end);
  if (opening.purpose === 'comments') ensure(text.take('意见答复以后，和答复一起在小区页面上公布，不写姓名。'));

  const { electorate, lines, verdictAsPublished, verdictByOwnLines } = disclosure;
  const answered = Number(totals.answered.people);
  const remaining = minus(electorate.published, electorate.removed);
  ensure(remaining && equals(plus(remaining, electorate.added), totals.entitled));
  ensure(countResponses(lines) === answered);
  for (const other of [verdictAsPublished, verdictByOwnLines]) {
    if (other) ensure(totals.verdict && totals.verdict !== other);
  }

  if (hasOneRoll(disclosure, list)) {
    ensure(answered < end.size && totals.lapsed === 0 && electorate.renamed === 0 && !verdictAsPublished);
  }
  if (conduct) {
    ensure((Object.keys(lines) as (keyof ResponseCounts)[]).every((name) => lines[name] === conduct.lines[name]));
    ensure(verdictByOwnLines === conduct.verdictByOwnLines);
  }
  return disclosure;
}

function readCancellation(text: Sentences, list: ConsultationEvidence): Disclosure {
  ensure(text.take('这次记名表决已经取消，不产生决定。取消的理由见小区页面。'));
  const turnout = '取消时，# 位业主中有 # 位已经表决';
  const numbers =
    text.takeNumbers(`${turnout}：同意 # 人，反对 # 人，弃权 # 人。`) ??
    text.takeNumbers(`${turnout}。不满 ${MIN_ANSWERS_SHOWN} 人，不公布各选项的人数。`);
  ensure(numbers);

  const [entitled = 0, answered = 0, ...options] = numbers;
  const chosen = options.reduce((sum, count) => sum + count, 0);
  ensure(answered <= entitled && (answered < MIN_ANSWERS_SHOWN ? options.length === 0 : chosen === answered));

  const disclosure = readDisclosure(text, list.opening, list.end);
  ensure(!disclosure.verdictAsPublished && !disclosure.verdictByOwnLines);
  if (hasOneRoll(disclosure, list)) ensure(answered < list.end.size && answered === countResponses(disclosure.lines));
  return disclosure;
}
