/**
 * Checks a record against what somebody kept: a voter's receipt, or a signed head of the log from the notice board. This finds a service
 * that shows different logs to different people (protocol.md Part I section 6).
 */
import { same, textOf, utf8 } from '../../crypto/bytes.ts';
import { agreesWith, openCheckpoint, type Checkpoint } from '../../crypto/log/checkpoint.ts';
import { Note } from '../../crypto/log/note.ts';
import { openReceipt } from '../../crypto/log/receipt.ts';
import { attempt } from '../faults.ts';
import { squareMetres } from '../outcome/weight.ts';
import { said, shown, type Said } from '../said.ts';
import { noteAsSent } from '../saved.ts';
import { grown, laterPath } from './later.ts';
import { counts, STATE_NAMES, type LoggedBallot, type LoggedVoid } from './log.ts';
import { explainsEntry, explainsHead, predatesRestore } from './losses.ts';
import { cosignerKeys, logKey, receiptKey } from './opening.ts';
import type { RecordReport } from './report.ts';

export interface Held {
  readonly what: 'receipt' | 'head';
  /** Whether the record keeps what was promised. */
  readonly holds: boolean;
  readonly said: Said;
  /** Of a head that was signed for a longer log: where the service, without its host, shows the entries that are needed. */
  readonly needs?: string;
  /** Of a head: the log says itself that it lost these entries, or that the poll was cancelled after the record was made. */
  readonly since?: 'lost' | 'cancelled';
  /** It has not even the form of a note, which says nothing about the record. */
  readonly unreadable?: true;
}

/**
 * Holds the bytes of a receipt or of a signed head against a record that was audited; a head also against the entries that the log got
 * `later`, where they are known.
 */
export function hold(bytes: Uint8Array, report: RecordReport, later: readonly Uint8Array[] = []): Held {
  const { opening, archives, leafHashes } = report;
  const sent = attempt(() => Note.parse(utf8(noteAsSent(textOf(bytes) ?? ''))));
  // A fault is told of the file as it is.
  const note = sent.value ? sent : attempt(() => Note.parse(bytes));
  const what = note.value?.text.startsWith('yepiao/receipt/') ? 'receipt' : 'head';
  const refuse = (fault: Said): Held => ({ what, holds: false, said: fault });
  const phi = archives[0].election?.phi;
  if (note.fault) return { ...refuse(note.fault), unreadable: true };
  if (!opening || phi === undefined) {
    return refuse(said('这份档案读不出约定，无从核对', 'the opening of this record cannot be read, so nothing can be compared'));
  }
  if (what === 'head') {
    const opened = attempt(() => openCheckpoint(note.value, logKey(opening), cosignerKeys(opening)).checkpoint);
    if (opened.fault) return refuse(opened.fault);
    return holdHead(opened.value, report, later);
  }
  const opened = attempt(() => openReceipt(note.value, receiptKey(opening), phi));
  if (opened.fault) return refuse(opened.fault);
  const { leaf, leafHash } = opened.value;
  const found = leafHashes[leaf.index];
  const lost = report.losses.find((loss) => explainsEntry(loss, leaf.index) && predatesRestore(loss, leaf.time, report.ballots));
  if (lost && (!found || !same(found, leafHash))) {
    const again = report.ballots.find((own) => own.credential === leaf.credential && counts(own));
    const [zh, en] = again
      ? [`这位业主后来又投了一次，第 ${again.index} 条计入结果`, `the voter voted again, and entry ${again.index} counts`]
      : ['这位业主没有另外的电子选票：没有用纸质选票的话，请提出异议', 'the voter has no other electronic ballot, and should object unless they voted on paper'];
    return refuse(
      said(
        `这张选票在服务器从备份恢复时丢了，没有计入（见第 ${lost.index} 条）；${zh}`,
        `the ballot was lost in a restore and does not count (see entry ${lost.index}); ${en}`,
      ),
    );
  }
  if (!found || !same(found, leafHash)) {
    return refuse(
      said(
        `公开记录第 ${leaf.index} 条不是这张选票：回执上的承诺没有兑现，请保留回执，提出异议`,
        `the log does not have this entry at index ${leaf.index}, although the receipt promised it; save the receipt and file an objection`,
      ),
    );
  }
  return {
    what,
    holds: true,
    said: foundAt(leaf.index, report),
  };
}

function holdHead(head: Checkpoint, report: RecordReport, later: readonly Uint8Array[]): Held {
  const refuse = (fault: Said): Held => ({ what: 'head', holds: false, said: fault });
  const { size } = head;
  const more = size > report.leafHashes.length && later.length > 0 ? grown(report, later) : undefined;
  if (more && 'zh' in more) return refuse(more);
  const known = more?.leafHashes ?? report.leafHashes;
  const { fault } = attempt(() => agreesWith(head, known));
  const lost = fault && report.losses.find((loss) => explainsHead(loss, head));
  if (lost) {
    const refused = refuse(
      said(
        `签名时的第 ${lost.kept} 条以后，在服务器从备份恢复时丢了，公开记录第 ${lost.index} 条写明了`,
        `the entries it covers from ${lost.kept} onwards were lost in a restore (see entry ${lost.index})`,
      ),
    );
    return { ...refused, since: 'lost' };
  }
  if (fault && size > known.length) {
    // Neither for nor against the record, as long as nobody knows what was logged since.
    return {
      ...refuse(said(`${fault.zh}，要有后来的公开记录才能比对`, `${fault.en}; the later entries are needed for comparison`)),
      needs: laterPath(head.origin, known.length),
    };
  }
  if (fault) return refuse(fault);
  const same = said(`公开记录的前 ${size} 条就是当时的那些`, `matches the first ${size} entries of the log`);
  if (!more) return { what: 'head', holds: true, said: same };
  const [zh, en] = more.state ? STATE_NAMES[more.state] : ['', ''];
  const came = more.state ? said(`，表决后来到了“${zh}”`, `, and the poll's latest state is: ${en.toLowerCase()}`) : said('', '');
  return {
    what: 'head',
    holds: true,
    ...(more.state === 'cancelled' && { since: more.state }),
    said: said(
      `${same.zh}；档案做好以后又记了 ${more.later} 条${came.zh}`,
      `${same.en}; ${more.later} were added after the record was created${came.en}`,
    ),
  };
}

/** Where the ballot of a receipt stands, and what became of it. */
function foundAt(index: number, { ballots, voids, stage, voterAreas }: RecordReport): Said {
  const place = said(`这张选票在公开记录第 ${index} 条`, `the ballot is entry ${index} of the log`);
  const ballot = ballots.find((own) => own.index === index);
  if (!ballot) return place;
  const { zh, en } = became(ballot, voids, stage === 'cancelled', voterAreas?.get(ballot.credential));
  return said(place.zh + zh, place.en + en);
}

function became({ fate }: LoggedBallot, voids: readonly LoggedVoid[], isCancelled: boolean, area: bigint | undefined): Said {
  switch (fate.became) {
    case 'counts':
      if (isCancelled) return said('，表决已取消，所有选票都不计', '; the poll was cancelled, so no ballots are counted');
      return area === undefined
        ? said('，计入结果', ', and counts')
        : said(`，按 ${squareMetres(area)} ㎡ 计入结果`, `, and counts with ${squareMetres(area)} m²`);
    case 'void': {
      const why = voids.find(({ index }) => index === fate.by);
      const [reason, authority] = [shown(why?.reason ?? ''), shown(why?.authority ?? '')];
      return said(
        `，没有计入：第 ${fate.by} 条把它作废了。理由：${reason}。决定人：${authority}`,
        `, but does not count: entry ${fate.by} voided it. Reason: ${reason}. Decided by: ${authority}`,
      );
    }
    case 'replaced':
      return said(
        `，没有计入：同一位业主又投了一次，以第 ${fate.by} 条为准`,
        `, but does not count: the voter replaced it with entry ${fate.by}`,
      );
    case 'paper':
      return said(
        `，没有计入：同一位业主用了纸质选票，见第 ${fate.by} 条`,
        `, but does not count: the voter voted on paper (entry ${fate.by})`,
      );
  }
}
