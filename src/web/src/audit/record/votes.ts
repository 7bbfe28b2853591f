/** The log, and what it says of the two archives, of the paper and of who took part. */
import { hex } from '../../crypto/bytes.ts';
import type { Digest } from '../../crypto/hash.ts';
import { digest } from '../../crypto/hash.ts';
import { agreesWith, openCheckpoint } from '../../crypto/log/checkpoint.ts';
import { Note } from '../../crypto/log/note.ts';
import type { Audited } from '../archive/audit.ts';
import { attempt } from '../faults.ts';
import type { Weight } from '../outcome/weight.ts';
import { said } from '../said.ts';
import {
  annexFaults,
  paperVoters,
  participationOf,
  readParticipation,
  sameParticipation,
  type Line,
  type Participation,
} from './annex.ts';
import type { Setup, Sides, Work } from './audit.ts';
import { loadAnnex, openPaper } from './editions.ts';
import { ANNEX, AREA, CHECKPOINT, LOG, LOSSES, PAPER, TURNOUT } from './files.ts';
import { Replay, timestampOf, type History } from './log.ts';
import { LoggedFacts } from './logged-facts.ts';
import { readLosses, says } from './losses.ts';
import { cosignerKeys, logKey } from './opening.ts';
import { contentFaults, listLogFaults, type Sheet } from './paper.ts';
import { isPossibleTurnout, isSameTurnout, readPublicTurnout, toPublicTurnout } from './public/turnout.ts';
import { badLine, Lines, MAX_LEAF, MIN_LEAF } from './streams.ts';

/** Wrong leaves after which no more are read: each is remembered with its words. */
const MAX_WRONG = 1000;
const OTHER_OPENING = said('不是以本次表决的约定和题目开头', 'does not begin with this opening and election');

/** Reads the log by the rules; nothing without rules to read it by. */
export function readLog(work: Work, { opening, rules, package: announced }: Setup): History | undefined {
  const stream = work.container.stream(LOG);
  if (!stream) return undefined;
  if (!opening || !rules) {
    work.finish(LOG, stream);
    return undefined;
  }
  const [lines, replay] = [new Lines(stream, MAX_LEAF), new Replay(rules, opening.closing)];
  const facts = new LoggedFacts(work, opening);
  const losses = work.parse('log', LOSSES, readLosses) ?? [];
  for (let number = 1; ; number += 1) {
    const line = lines.next();
    if (line === undefined) break;
    if (line === 'bad' || line.length < MIN_LEAF || replay.faults.length >= MAX_WRONG) {
      work.fail('log', LOG, badLine(number));
      break;
    }
    const leaf = replay.read(line);
    if (leaf) facts.read(leaf);
    work.losses.push(...losses.filter((loss) => says(line, loss)));
  }
  // Only what the log says itself is an explanation for anybody.
  if (work.losses.length < losses.length) work.fail('log', LOSSES, said('公开记录里没有写明这些', 'the log does not say this'));
  work.finish(LOG, stream);
  const history = replay.finish(facts.latest);
  work.trays.examine('log', history.leafHashes.length);
  for (const fault of replay.faults) work.fail('log', LOG, fault);
  if (timestampOf(history) === undefined) work.fail('log', LOG, said('投票没有截止', 'voting was not closed'));
  // A poll that was cancelled before its count has no sheet.
  if (!history.sheet && !history.cancelled) {
    work.fail('log', LOG, said('没有纸质选票计票单（没有人用纸质选票也要有）', 'the paper tally sheet is missing'));
  }
  facts.checkAreSigned(history);
  for (const { index } of announced?.paperOnly ? history.ballots : []) {
    work.fail('log', LOG, said(`第 ${index} 条：只用纸质选票的表决里有一张电子选票`, `entry ${index}: an electronic ballot in a paper-only poll`));
  }
  if (history.opening?.digest !== opening.digest) work.fail('log', LOG, OTHER_OPENING);
  return history;
}

/** Whether the log is of this election, and names only who is entitled. */
export function checkListed(work: Work, history: History, [{ facts }]: Sides): void {
  const { election, credentials } = facts;
  if (election && history.opening && history.opening.phi !== election.phi) work.fail('log', LOG, OTHER_OPENING);
  if (credentials.entries.length === 0) return;
  for (const { index, credential } of [...history.ballots, ...history.papers]) {
    if (credentials.find(credential)) continue;
    work.fail(
      'log',
      LOG,
      said(`公开记录第 ${index} 条：资格码不在名单上`, `entry ${index}: the credential is not listed`),
    );
  }
}

/** The head of the log; returns who else signed it. */
export function checkCheckpoint(work: Work, { opening }: Setup, history: History | undefined): string[] {
  const bytes = work.files.get(CHECKPOINT);
  if (!bytes || !opening || !history) return [];
  const keys = attempt(() => ({ log: logKey(opening), cosigners: cosignerKeys(opening) }));
  if (keys.fault) return [];
  work.trays.examine('checkpoint', 1);
  const opened = attempt(() => openCheckpoint(Note.parse(bytes), keys.value.log, keys.value.cosigners));
  if (opened.fault) {
    work.fail('checkpoint', CHECKPOINT, opened.fault);
    return [];
  }
  const { checkpoint, cosigned } = opened.value;
  const hashes: readonly Digest[] = history.leafHashes;
  const { fault } = attempt(() => agreesWith(checkpoint, hashes));
  if (fault) work.fail('checkpoint', CHECKPOINT, fault);
  else if (checkpoint.size < hashes.length) {
    work.fail(
      'checkpoint',
      CHECKPOINT,
      said(
        `只到第 ${checkpoint.size} 条，公开记录有 ${hashes.length} 条`,
        `covers ${checkpoint.size} entries, but the log has ${hashes.length}`,
      ),
    );
  }
  return cosigned.map(({ key }) => key.name);
}

/** Whether both archives are of one election. */
export function checkPair(work: Work, [people, area]: Sides): void {
  if (!people.facts.election || !area.facts.election) return;
  const text = (bytes: Uint8Array): string => hex(digest(bytes));
  const points = ({ facts }: Audited): string => facts.credentials.entries.map(({ point }) => point).join();
  const [first, second] = [people.facts, area.facts];
  const same: readonly (readonly [boolean, string, string])[] = [
    [text(first.setup.election) === text(second.setup.election), '题目', 'election'],
    [text(first.setup.trustees) === text(second.setup.trustees), '保管人', 'trustees'],
    [points(people) === points(area), '投票资格码', 'credentials'],
    [people.report.timestamp === area.report.timestamp, '时间', 'time'],
    [people.report.stage === area.report.stage, '进度', 'stage'],
  ];
  work.trays.examine('pair', same.length + first.ballots.length);
  for (const [good, zh, en] of same) {
    if (!good) work.fail('pair', AREA, said(`人数、面积两份档案的${zh}不同`, `the two archives do not have the same ${en}`));
  }
  const longest = Math.max(first.ballots.length, second.ballots.length);
  for (let at = 0; at < longest; at += 1) {
    if (first.ballots[at] === second.ballots[at]) continue;
    work.fail(
      'pair',
      AREA,
      said(`人数、面积两份档案的第 ${at + 1} 张选票不同`, `ballot ${at + 1} differs between the two archives`),
    );
    break;
  }
}

/** The sheet of the paper ballots. */
export function checkPaper(work: Work, { opening }: Setup, history: History | undefined, [people, area]: Sides): Sheet | undefined {
  if (!opening) return undefined;
  const sheet = work.parse('paper', PAPER, (bytes) => openPaper(work, opening.keys, bytes));
  const { election } = people.facts;
  if (!sheet || !history || !election) return undefined;
  // Somebody who is not listed, or has a ballot that counts, is told elsewhere; the sheet is held against all that remain.
  const voters = paperVoters(history, area.facts.credentials);
  if ('en' in voters) {
    work.fail('paper', PAPER, voters);
    return sheet;
  }
  const areas = voters.map((weight: Weight) => weight.area);
  const own = work.digests.get(PAPER);
  const faults = [...listLogFaults(own, history), ...contentFaults(sheet, own, election.parameters, election.phi, history, areas)];
  work.trays.examine('paper', areas.length);
  const voted = new Set([...people.facts.voted, ...area.facts.voted]);
  for (const { index } of history.papers.filter(({ credential }) => voted.has(credential))) {
    faults.push(
      said(
        `公开记录第 ${index} 条：这位业主用了纸质选票，档案里却还有他的选票`,
        `entry ${index}: the paper voter also has a ballot in the archives`,
      ),
    );
  }
  for (const fault of faults) work.fail('paper', PAPER, fault);
  return sheet;
}

/** What stands in the annex, and who took part by it. */
interface TookPart {
  readonly lines: readonly Line[];
  readonly participation: Participation | undefined;
}

/** The annex, and who took part by it. */
export function checkAnnex(work: Work, setup: Setup, history: History | undefined, [, area]: Sides): TookPart {
  const { rules, roll } = setup;
  const lines = loadAnnex(work, setup);
  const stated = work.parse('turnout', TURNOUT, (bytes) => (work.hasEditions ? readPublicTurnout(bytes) : readParticipation(bytes)));
  if (!lines || !history || !rules) return { lines: [], participation: undefined };
  work.trays.examine('annex', lines.length);
  for (const fault of annexFaults(lines, history, rules.identityLevel)) work.fail('annex', ANNEX, fault);
  const participation = participationOf(history, lines, area.facts.credentials);
  if ('en' in participation) {
    work.fail('turnout', TURNOUT, participation);
    return { lines, participation: undefined };
  }
  if (stated) {
    work.trays.examine('turnout', 1);
    if ('areas' in stated) {
      const isPossible = roll && isPossibleTurnout(stated, participation, roll);
      work.turnout = work.edition === 'full' ? toPublicTurnout(participation, history, area.facts.credentials) : isPossible ? stated : undefined;
    }
    const agrees = 'areas' in stated ? work.turnout && isSameTurnout(stated, work.turnout) : sameParticipation(stated, participation);
    if (!agrees) {
      work.fail(
        'turnout',
        TURNOUT,
        said('不是由公开记录和投票渠道算出来的', 'does not match the figures computed from the log and its annex'),
      );
    }
  }
  return { lines, participation };
}
