/** Finds a ballot in an audited record and reports its status, without contacting the server. */
import type { LoggedBallot } from '../audit/record/log.ts';
import { shown } from '../audit/said.ts';
import { moment, short } from '../base/figures.ts';
import { parseShortCode, shortCode } from '../base/short-code.ts';
import { base64, fromHex } from '../crypto/bytes.ts';
import { bilingual, type Bilingual } from '../i18n/text.ts';
import type { RecordView } from './work/messages.ts';

export type Searched = Pick<RecordView, 'ballots' | 'voids' | 'stage' | 'losses'>;

export interface Answer {
  readonly tone: 'good' | 'warn' | 'bad';
  readonly headline: Bilingual;
  readonly detail: Bilingual;
}

/** The length of a SHA-256 digest in unpadded base64. */
const TRACKER_LENGTH = 43;
const trackerOf = ({ sha256 }: LoggedBallot): string =>
  base64(fromHex(sha256) ?? new Uint8Array()).slice(0, TRACKER_LENGTH);

/** Returns all matching ballots, since short codes can collide, or undefined if the input is not a code or tracker. */
function findBallots(ballots: readonly LoggedBallot[], input: string): LoggedBallot[] | undefined {
  const code = parseShortCode(input);
  if (code) return ballots.filter((ballot) => shortCode(trackerOf(ballot)) === code);

  const tracker = input.normalize('NFKC').replace(/[\s=]/g, '');
  return tracker.length === TRACKER_LENGTH ? ballots.filter((ballot) => trackerOf(ballot) === tracker) : undefined;
}

const INVALID_CODE: Answer = {
  tone: 'warn',
  headline: bilingual('这不是查票码', 'This is not a valid tracking code'),
  detail: bilingual('查票码在回执上，是 12 位字母和数字。', 'It is on your receipt: 12 letters and digits.'),
};

function describeMissing({ losses }: Searched, ballot: Bilingual): Answer {
  const detail =
    losses.length > 0
      ? bilingual(
          '请再看一遍查票码。服务器丢过记录，这张票可能在其中：请保留回执，提出异议。',
          'Check the code for typos. The service lost entries, perhaps this one: keep the receipt and raise an objection.',
        )
      : bilingual(
          '请再看一遍查票码。没有输错的话，请保留回执，提出异议。',
          'Check the code for typos. If it is right, keep the receipt and raise an objection.',
        );
  return {
    tone: 'bad',
    headline: bilingual(`这份档案里没有${ballot.zh}`, `This record does not contain ${ballot.en}`),
    detail,
  };
}

/** Explains why a ballot was not counted. Returns undefined if it counts. */
function reasonOf({ fate }: LoggedBallot, { voids, stage }: Searched): Bilingual | undefined {
  if (stage === 'cancelled')
    return bilingual('表决已取消，所有选票都不计。', 'The poll was cancelled; no ballot counts.');

  switch (fate.became) {
    case 'counts':
      return undefined;
    case 'replaced':
      return bilingual(
        `同一位业主后来又投了一次（第 ${fate.by} 条），这张被替换了。`,
        `It was replaced: the same owner voted again (entry ${fate.by}).`,
      );
    case 'paper':
      return bilingual(
        `同一位业主交了纸质选票（第 ${fate.by} 条），以纸质选票为准。`,
        `The same owner voted on paper (entry ${fate.by}), which counts instead.`,
      );
    case 'void': {
      const decision = voids.find(({ index }) => index === fate.by);
      const reason = shown(decision?.reason ?? '');
      const authority = shown(decision?.authority ?? '');
      return bilingual(
        `这张票已作废（第 ${fate.by} 条）。理由：${reason}。决定人：${authority}`,
        `It was declared void (entry ${fate.by}). Reason: ${reason}. Decided by: ${authority}`,
      );
    }
  }
}

function describeFound(logged: LoggedBallot, record: Searched, ballot: Bilingual): Answer {
  const time = short(moment(logged.time));
  const place = bilingual(
    `${time.zh} 投出，在公开记录第 ${logged.index} 条。`,
    `Cast on ${time.en}; entry ${logged.index} of the log.`,
  );

  const reason = reasonOf(logged, record);
  if (reason)
    return {
      tone: 'warn',
      headline: bilingual(`找到了${ballot.zh}，但没有计入`, `Found ${ballot.en}, but it does not count`),
      detail: bilingual(place.zh + reason.zh, place.en + ' ' + reason.en),
    };

  const headline =
    record.stage === 'counted'
      ? bilingual(`找到了${ballot.zh}，已计入结果`, `Found ${ballot.en}: it is counted`)
      : bilingual(`找到了${ballot.zh}，开票时会计入`, `Found ${ballot.en}: it will be counted`);
  return { tone: 'good', headline, detail: place };
}

/** Looks up a ballot. Pass `own` if it is known to be the user's. */
export function lookUp(record: Searched, input: string, whose: 'own' | 'any'): Answer[] {
  const ballots = findBallots(record.ballots, input);
  if (!ballots) return [INVALID_CODE];

  const ballot = whose === 'own' ? bilingual('您的票', 'your ballot') : bilingual('这张票', 'this ballot');
  return ballots.length === 0
    ? [describeMissing(record, ballot)]
    : ballots.map((logged) => describeFound(logged, record, ballot));
}
