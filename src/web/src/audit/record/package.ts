/**
 * What was announced, `package.json`: the items with their full texts, the candidates in their published order, the digests of rule
 * set and roll. Nothing else may be voted on (物业管理条例 14).
 */
import { hex } from '../../crypto/bytes.ts';
import { ciphertextsOf, overallBranches, type Parameters, type Question } from '../../crypto/election.ts';
import { digest } from '../../crypto/hash.ts';
import { writeInOrder, type Reader } from '../../crypto/json.ts';
import type { Committee } from '../outcome/committee.ts';
import { countWinnersNeeded } from '../outcome/formation.ts';
import { SUBJECTS, type Subject } from '../outcome/law.ts';
import { attempt } from '../faults.ts';
import { digestText, oneOf, readCanonical, readTexts, U16, U32, type DigestText } from '../json.ts';
import { nth, said, type Said } from '../said.ts';
import { checkChoice, checkCost, checkPoll, checkVersion, readAnnexes, readCost, readExtent, readOffer, type Cost } from './additions.ts';
import { NONE_ABSTAIN, type Annex, type ChoiceItem, type Part } from './agenda.ts';
import type { Opening } from './opening.ts';
import { checkCount, checkDistinct, checkLine, checkNew, checkText, ensure, NAME, PackageFault, TITLE } from './package-fault.ts';
import { mostAlternates, type Rules } from './rules.ts';

export interface Candidate {
  readonly name: string;
  /** 楼栋. */
  readonly building: string;
}

/** 选举业主委员会, or some of its members (民法典 278 (3)). */
export interface CommitteeItem {
  readonly type: 'committee';
  readonly title: string;
  readonly scope: 'whole' | 'vacancies';
  readonly seats: number;
  readonly alternates: number;
  readonly vote: 'up_to_seats' | 'each';
  /** In the published order. */
  readonly candidates: readonly Candidate[];
}

/** 同意, 反对, 弃权. */
export interface MatterItem extends Cost {
  readonly type: 'matter';
  readonly subject: Subject;
  readonly title: string;
}

export type Item = CommitteeItem | MatterItem | ChoiceItem;

export interface Package {
  readonly community: string;
  /** The election's `name`. */
  readonly title: string;
  /** The election's `description`. */
  readonly text: string;
  readonly items: readonly Item[];
  readonly rules: DigestText;
  readonly roll: DigestText;
  /** The parts of the estate whose owners decide alone; empty for all of it. */
  readonly extent: readonly Part[];
  readonly annexes: readonly Annex[];
  /** The uuid of the poll whose run-off this is. */
  readonly follows: string | undefined;
  readonly version: number;
  /** Whether electronic ballots are ruled out. Only version 3 has this and the next two fields. */
  readonly paperOnly: boolean | undefined;
  readonly ballot: 'secret' | 'signed' | 'posted' | undefined;
  readonly participationVisible: boolean | undefined;
  /** SHA-256 of `package.json`. */
  readonly digest: DigestText;
}

/** Bytes, items, candidates, and ciphertexts and branches of a ballot at most. */
const MAX_BYTES = 4 * 2 ** 20;
const MAX_ITEMS = 50;
const MAX_CANDIDATES = 500;
const MAX_BALLOT = 16_384;
/** Characters of a candidate's text and of an item's full text. */
const [STATEMENT, TEXT] = [5_000, 200_000];

/** Reads the exact bytes of a `package.json`: canonical, and sound in itself; or tells the first fault. */
export function readPackage(bytes: Uint8Array): { readonly value: Package } | { readonly fault: Said } {
  return attempt(() => {
    if (bytes.length > MAX_BYTES) throw new PackageFault('.', `超过 ${MAX_BYTES} 字节`, `more than ${MAX_BYTES} bytes`);
    const content = readCanonical(bytes, whole);
    checkAlone(content);
    return { ...content, digest: hex(digest(bytes)) };
  });
}

/** A committee's item with all that is announced of it. */
interface FullItem {
  readonly item: Item;
  readonly text: string;
  /** Of each candidate the lines and texts that are printed, by their names. */
  readonly printed: readonly (readonly (readonly ['line' | 'text', string, string])[])[];
}

interface Content extends Omit<Package, 'digest'> {
  readonly full: readonly FullItem[];
}

function whole(reader: Reader): Content {
  const fields = reader.fields(['version', 'community', 'title', 'text', 'items', 'rules', 'roll'], ['extent', 'annexes', 'follows', 'paper_only', 'ballot', 'participation_visible']);
  const full = fields.items.list(fullItem);
  return {
    version: fields.version.count(U32),
    community: fields.community.text(),
    title: fields.title.text(),
    text: fields.text.text(),
    items: full.map(({ item }) => item),
    full,
    rules: digestText(fields.rules),
    roll: digestText(fields.roll),
    extent: readExtent(fields.extent),
    annexes: readAnnexes(fields.annexes),
    follows: fields.follows?.text(),
    paperOnly: fields.paper_only?.bool(),
    ballot: fields.ballot && oneOf('secret', 'signed', 'posted')(fields.ballot),
    participationVisible: fields.participation_visible?.bool(),
  };
}

function fullItem(reader: Reader): FullItem {
  const type = oneOf('committee', 'matter', 'choice')(reader.field('type'));
  if (type === 'matter') {
    const { subject, title, text, ...cost } = reader.fields(['type', 'subject', 'title', 'text'], ['amount', 'annexes']);
    return { item: { type, subject: oneOf(...SUBJECTS)(subject), title: title.text(), ...readCost(cost) }, text: text.text(), printed: [] };
  }
  if (type === 'choice') {
    const { subject, title, text, columns, offers, annexes } = reader.fields(['type', 'subject', 'title', 'text', 'columns', 'offers'], ['annexes']);
    const head = { type, subject: oneOf(...SUBJECTS)(subject), title: title.text(), text: text.text() };
    return { item: { ...head, annexes: readAnnexes(annexes), columns: readTexts(columns), offers: offers.list(readOffer) }, text: head.text, printed: [] };
  }
  const fields = reader.fields(['type', 'title', 'text', 'scope', 'seats', 'alternates', 'vote', 'candidates']);
  const candidates = fields.candidates.list(candidate);
  return {
    item: {
      type,
      title: fields.title.text(),
      scope: oneOf('whole', 'vacancies')(fields.scope),
      seats: fields.seats.count(U16),
      alternates: fields.alternates.count(U16),
      vote: oneOf('up_to_seats', 'each')(fields.vote),
      candidates: candidates.map((own) => own.candidate),
    },
    text: fields.text.text(),
    printed: candidates.map((own) => own.printed),
  };
}

function candidate(reader: Reader): { readonly candidate: Candidate; readonly printed: FullItem['printed'][number] } {
  const fields = reader.fields(
    ['name', 'building', 'age_band', 'resume', 'plans'],
    ['political_status', 'occupation', 'photo'],
  );
  const { photo, political_status: status, occupation } = fields;
  if (photo) digestText(photo);
  const [name, building] = [fields.name.text(), fields.building.text()];
  const printed = [
    ['line', 'name', name],
    ['line', 'building', building],
    ['line', 'age_band', fields.age_band.text()],
    ...(status ? [['line', 'political_status', status.text()] as const] : []),
    ...(occupation ? [['line', 'occupation', occupation.text()] as const] : []),
    ['text', 'resume', fields.resume.text()],
    ['text', 'plans', fields.plans.text()],
  ] as const;
  return { candidate: { name, building }, printed };
}

function checkAlone(content: Content): void {
  const { version, community, title, text, full } = content;
  const newest = { ballot: content.ballot, paper_only: content.paperOnly, participation_visible: content.participationVisible };
  for (const [field, value] of Object.entries(newest)) {
    const isAllowed = version > 3 || (value !== undefined) === (version === 3);
    ensure(isAllowed, field, '版本 3 必须有这项内容，其他版本不能有', 'required in version 3, and not allowed in any other');
  }
  if (version !== 3) checkVersion(version, content);
  checkLine('community', community, NAME);
  checkLine('title', title, TITLE);
  checkText('text', text, TEXT);
  checkCount('items', full.length, MAX_ITEMS);
  const titles = full.map(({ item }) => item.title);
  full.forEach(({ item, text: body, printed }, index) => {
    const path = `items[${index}]`;
    checkLine(`${path}.title`, item.title, TITLE);
    checkText(`${path}.text`, body, TEXT);
    checkNew(`${path}.title`, titles, index);
    if (item.type === 'matter') return checkCost(path, item);
    if (item.type === 'choice') return checkChoice(path, item);
    if (item.seats === 0) throw new PackageFault(`${path}.seats`, '没有席位', 'no seats');
    checkCount(`${path}.candidates`, item.candidates.length, MAX_CANDIDATES);
    printed.forEach((fields, number) => {
      for (const [kind, field, value] of fields) {
        const at = `${path}.candidates[${number}].${field}`;
        if (kind === 'line') checkLine(at, value, NAME);
        else checkText(at, value, STATEMENT);
      }
    });
    // Same name and same building: the ballot could not tell them apart.
    checkDistinct(`${path}.candidates[].name`, labelsOf(item));
  });
  checkPoll(content);
  const size = questionsOf(content.items).reduce((sum, q) => sum + ciphertextsOf(q) + overallBranches(q), 0);
  if (size > MAX_BALLOT) throw new PackageFault('items', '选票太大，投不了', 'a ballot of this size cannot be cast');
}

/** What the ballot calls each candidate: the name, and where two have the same name the building as well. */
export function labelsOf({ candidates }: CommitteeItem): string[] {
  const shared = (name: string): boolean => candidates.filter((other) => other.name === name).length > 1;
  return candidates.map(({ name, building }) => (shared(name) ? `${name}（${building}）` : name));
}

/** The answers of a matter, in their order on the ballot and in every total. */
const FAVOUR_AGAINST_ABSTAIN: readonly string[] = ['同意', '反对', '弃权'];

/** The answers of an item that takes exactly one. */
export const listAnswers = (item: Item): readonly string[] =>
  item.type === 'choice' ? [...item.offers.map(({ name }) => name), ...NONE_ABSTAIN] : FAVOUR_AGAINST_ABSTAIN;

/** The questions that the ballot asks (protocol.md Part I section 3). */
export function questionsOf(items: readonly Item[]): Question[] {
  return items.flatMap((item) => {
    const takeOne = (question: string): Question => ({ answers: listAnswers(item), min: 1, max: 1, question });
    if (item.type !== 'committee') return [takeOne(item.title)];
    const labels = labelsOf(item);
    if (item.vote === 'each') return labels.map((label) => takeOne(`${item.title}：${label}`));
    // Blank is the only way to be empty; never more choices than candidates, else a ballot could not be proved.
    return [{ answers: labels, blank: true, min: 1, max: Math.min(item.seats, labels.length), question: item.title }];
  });
}

/** What the totals of a committee's item are decided by. */
export function committeeOf({ scope, seats, alternates }: CommitteeItem, rules: Rules): Committee {
  const least = countWinnersNeeded({ scope, seats }, rules);
  return { seats, least, alternates, ranking: rules.ranking, blank: rules.blank };
}

/** Everything in which the package does not fit rule set, opening and election of its record. */
export function packageFaults(own: Package, opening: Opening, rules: Rules, rulesDigest: DigestText, election: Parameters): Said[] {
  const byRules = ruleFault(own, rules, rulesDigest);
  const faults = byRules ? [byRules] : [];
  for (const [path, same, other] of [
    ['.', own.digest === opening.package, 'opening'],
    ['rules', opening.rules === own.rules, 'opening'],
    ['roll', opening.roll === own.roll, 'opening'],
    ['title', election.name === own.title, 'election'],
    ['text', election.description === own.text, 'election'],
  ] as const) {
    if (!same) faults.push(said(`${path}：与 ${other} 里写的不同`, `${path}: does not match the ${other}`));
  }
  // Fields in the order of the election's JSON, so that equal questions have equal texts.
  const text = ({ answers, blank, min, max, question }: Question): string =>
    writeInOrder({ answers, ...(blank !== undefined && { blank }), min, max, question });
  const [asked, found] = [questionsOf(own.items).map(text), election.questions.map(text)];
  const longest = Math.max(asked.length, found.length);
  const differs = Array.from({ length: longest }, (_, index) => index).find((index) => asked[index] !== found[index]);
  if (differs !== undefined) {
    faults.push(
      said(`items：选票的第 ${nth(differs)} 题不是公告的`, `items: question ${differs} of the election does not match the announcement`),
    );
  }
  return faults;
}

/** The first thing that the rules of the place do not allow. */
function ruleFault({ rules: named, items }: Package, rules: Rules, rulesDigest: DigestText): Said | undefined {
  if (named !== rulesDigest) return said('rules：不是约定的规则', 'rules: does not match the digest of the rule set');
  for (const [index, item] of items.entries()) {
    if (item.type !== 'committee') continue;
    const { seats, alternates, scope, vote } = item;
    const fault = (field: string, zh: string, en: string): Said =>
      said(`items[${index}].${field}：${zh}`, `items[${index}].${field}: ${en}`);
    const { min, max, smallSeats } = rules.seats;
    // Whether the estate is small enough is asked of the roll, in `householdsFault`.
    const whole = (seats >= min && seats <= max && seats % 2 === 1) || seats === smallSeats;
    if (scope === 'whole' ? !whole : seats > max) {
      return fault(
        'seats',
        `应选 ${seats} 人：应是单数，并在规则的范围内（指导规则第三十一条）`,
        `${seats} seats are not allowed: odd, and within the rule set's bounds (指导规则 31)`,
      );
    }
    const most = mostAlternates(rules, seats);
    if (alternates > most) {
      return fault(
        'alternates',
        `候补 ${alternates} 人，规则最多 ${most} 人`,
        `found ${alternates} alternates, but the rule set allows ${most}`,
      );
    }
    if (vote !== rules.candidateVote) {
      return fault('vote', '规则规定的投票方式不是这样', "the rule set requires a different voting method");
    }
  }
  return undefined;
}

/** Whether a committee, or some of its members, are elected. */
export const hasElection = ({ items }: Package): boolean => items.some(({ type }) => type === 'committee');

/** Fewer seats than elsewhere are for estates with few households. */
export function householdsFault({ items }: Package, { seats: allowed }: Rules, households: number): Said | undefined {
  const { min, smallHouseholds: most } = allowed;
  for (const [index, item] of items.entries()) {
    if (item.type !== 'committee' || item.scope !== 'whole' || item.seats >= min || households <= most) continue;
    const [path, { seats }] = [`items[${index}].seats`, item];
    return said(
      `${path}：应选 ${seats} 人只限 ${most} 户以下的小区，名册上有 ${households} 户`,
      `${path}: ${seats} seats are allowed for up to ${most} households, but the roll has ${households}`,
    );
  }
  return undefined;
}
