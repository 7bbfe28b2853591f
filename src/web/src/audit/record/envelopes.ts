/**
 * Checks `envelopes.jsonl`, which lists paper ballots cast by a proxy or guardian, cast with assistance, or entered
 * late (protocol.md Part I section 19).
 */
import type { Reader } from '../../crypto/json.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import { digestText, readTexts, wholeNumber, type DigestText } from '../json.ts';
import { nth } from '../said.ts';
import { MAX_NAME, minute } from './annex.ts';
import type { Setup, Work } from './audit.ts';
import { ENVELOPES } from './files.ts';
import { inLine, readLines } from './lines.ts';
import type { History } from './log.ts';
import { isPlainName } from './text.ts';

/** The number of envelopes in each special category. */
export type EnvelopeCounts = Readonly<Record<'proxy' | 'guardian' | 'help' | 'afterwards' | 'box', number>>;

function readAgent(reader: Reader) {
  const { agent, items, scans } = reader.fields(['agent', 'items', 'scans']);
  return { agent: digestText(agent), items: items.list(wholeNumber), scans: scans.list(digestText) };
}

function readNote(reader: Reader) {
  const fields = reader.fields(['index'], ['afterwards', 'box', 'guardian', 'help', 'proxy']);
  const help = fields.help?.fields(['scans', 'witnesses']);
  const afterwards = fields.afterwards?.fields(['received', 'tellers']);

  return {
    index: wholeNumber(fields.index),
    box: fields.box?.text(),
    proxy: fields.proxy && readAgent(fields.proxy),
    guardian: fields.guardian && readAgent(fields.guardian),
    help: help && { scans: help.scans.list(digestText), witnesses: readTexts(help.witnesses) },
    afterwards: afterwards && { received: wholeNumber(afterwards.received), tellers: readTexts(afterwards.tellers) },
  };
}

const areTwoDistinctNames = (names: readonly string[]): boolean =>
  names.length === 2 && names[0] !== names[1] && names.every((name) => isPlainName(name, MAX_NAME));

/** Returns the first error in a single note. `loggedAt` is the time when its paper ballot was logged. */
function findFault(
  { proxy, guardian, help, afterwards, box }: ReturnType<typeof readNote>,
  loggedAt: number | undefined,
  items: number,
  { from, end }: { readonly from: number; readonly end: number },
): Bilingual | undefined {
  if (loggedAt === undefined)
    return bilingual('公开记录的这一条不是纸质选票', 'the log has no paper ballot at this index');
  const methodCount = [proxy, guardian, help].filter(Boolean).length;
  if (methodCount > 1 || (methodCount === 0 && !afterwards))
    return bilingual('没有写清是哪一种情况', 'expected exactly one return method');

  const agent = proxy ?? guardian;
  if (
    agent &&
    (agent.scans.length === 0 ||
      agent.items.length === 0 ||
      agent.items.some((item, at) => item >= (agent.items[at + 1] ?? items)))
  ) {
    return bilingual(
      '代理没有扫描件，或者事项不对',
      'a vote through an agent needs a scan and agenda items from this poll',
    );
  }

  if (help && (help.scans.length === 0 || !areTwoDistinctNames(help.witnesses)))
    return bilingual('帮扶没有扫描件，或者不是两人见证', 'an assisted vote needs a scan and two witnesses');
  if (box !== undefined && !(afterwards && isPlainName(box, MAX_NAME)))
    return bilingual('票箱没有名称，或者没有封箱的记录', 'a ballot box needs a name and a sealing record');

  if (!afterwards) return undefined;
  if (!areTwoDistinctNames(afterwards.tellers)) return bilingual('不是两名计票人补录的', 'not entered by two tellers');
  const { received } = afterwards;
  // A ballot box may be sealed exactly at the deadline, since its ballots arrived earlier.
  const isLate = box === undefined ? received >= end : received > end;
  return received < from || isLate || received > loggedAt
    ? bilingual('不是在投票期间、补录以前收到的', 'must be received during voting and before it is logged')
    : undefined;
}

/** Checks the notes against the log and the rules, and counts them. Returns undefined if the record has none. */
export function checkEnvelopes(
  work: Work,
  { opening, package: announced, rules }: Setup,
  history: History | undefined,
): EnvelopeCounts | undefined {
  const notes = work.take('log', ENVELOPES, (bytes) => readLines(bytes, readNote));
  if (!notes?.length) return undefined;

  work.trays.examine('log', notes.length);
  if (opening && announced && rules && history) {
    const voting = { from: minute(history.opened ?? 0), end: history.extended ?? opening.closing.at };
    const times = new Map(history.papers.map(({ index, time }) => [index, time]));
    const principals = new Map<DigestText, number>();

    notes.forEach((note, at) => {
      const represented = note.proxy ? (principals.get(note.proxy.agent) ?? 0) + 1 : 0;
      if (note.proxy) principals.set(note.proxy.agent, represented);
      const fault =
        (notes[at - 1]?.index ?? -1) >= note.index
          ? bilingual('序号没有大于前一行', 'must come after the previous entry')
          : history.notices.get(note.digest) !== note.index + 1
            ? bilingual('公开记录里，没有紧跟在这张纸质选票后面', 'not logged immediately after its paper ballot')
            : represented > rules.proxyCap
              ? bilingual('一个人代理的户数超过规则的上限', 'a proxy represents more voters than the rule set allows')
              : findFault(note, times.get(note.index), announced.items.length, voting);
      if (fault) work.fail('log', ENVELOPES, inLine(nth(at), fault));
    });
  }

  const count = (way: keyof EnvelopeCounts): number => notes.filter((note) => note[way]).length;
  return {
    proxy: count('proxy'),
    guardian: count('guardian'),
    help: count('help'),
    afterwards: count('afterwards'),
    box: count('box'),
  };
}
