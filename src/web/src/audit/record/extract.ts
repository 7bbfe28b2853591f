/**
 * Checks proofs of participation (参加证明) and timestamps against a record. A proof of participation does not identify a
 * log entry, so the record can confirm its signature but not its claim.
 */
import { moment } from '../../base/figures.ts';
import { textOf, utf8 } from '../../crypto/bytes.ts';
import { readSorted } from '../../crypto/json.ts';
import { Note } from '../../crypto/log/note.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import { attempt } from '../faults.ts';
import { shown } from '../said.ts';
import { noteAsSent } from '../saved.ts';
import { readStamp, STAMP_FAULTS, STAMP_UNCHECKED, toOpensslCommand } from '../stamp.ts';
import { CERTIFICATE, OPENING } from './files.ts';
import { receiptKey } from './opening.ts';
import type { RecordReport } from './report.ts';

/** Whether a file belongs to the record, and what it says. */
export interface Verdict {
  readonly holds: boolean;
  readonly said: Bilingual;
  /** The command that checks a time stamp's signature. */
  readonly command?: string;
}

const FIRST_LINE = 'yepiao/extract/v1';
const STATEMENT = bilingual('这一户有一张表决票计入了结果。', 'A ballot of this household was counted.');

const refuse = (fault: Bilingual): Verdict => ({ holds: false, said: fault });

/** A ruling changes nobody's participation, so proofs and timestamps for a superseded certificate remain valid. */
const hasCertificate = ({ digests, rulings }: Pick<RecordReport, 'digests' | 'rulings'>, digest: string): boolean =>
  digests.get(CERTIFICATE) === digest || rulings.some(({ supersededDigest }) => supersededDigest === digest);

/** Checks a proof of participation against an audited record. Returns undefined for any other kind of file. */
export function holdExtract(
  bytes: Uint8Array,
  { opening, ...record }: Pick<RecordReport, 'opening' | 'digests' | 'rulings'>,
): Verdict | undefined {
  const text = noteAsSent(textOf(bytes) ?? '');
  if (!text.startsWith(`${FIRST_LINE}\n`)) return undefined;

  const note = attempt(() => Note.parse(utf8(text)));
  if (note.fault) return refuse(note.fault);

  const [, origin, certificate = '', voter = '', json = '', statement, ...rest] = note.value.text.split('\n');
  const flats = attempt(() => readSorted(utf8(json))).value;
  const isWellFormed =
    /^[0-9a-f]{64}$/.test(certificate) &&
    /^(?:0|[1-9]\d{0,17})$/.test(voter) &&
    statement === STATEMENT.zh + STATEMENT.en;
  if (!isWellFormed || rest.length !== 1 || !isStringArray(flats))
    return refuse(bilingual('参加证明不完整，或者被改过', 'not a proof of participation: expected six lines'));

  if (!opening || origin !== opening.origin)
    return refuse(bilingual('这是另一次表决的参加证明', 'belongs to another poll'));
  const { fault } = attempt(() => note.value.verifyBy(receiptKey(opening)));
  if (fault) return refuse(fault);
  if (!hasCertificate(record, certificate)) {
    return refuse(
      bilingual(
        '参加证明写的结果证书不在这份档案里',
        'the proof of participation refers to a certificate that is not in the record',
      ),
    );
  }

  const zh = shown(flats.join('、'));
  const en = shown(flats.join(', '));
  return {
    holds: true,
    said: bilingual(
      `系统签名证明：${zh}（名册第 ${voter} 号）有一张表决票计入了这个结果。它不说明是谁投的、怎么投的、选了什么`,
      `the service certified that a ballot from ${en} (no. ${voter} on the roll) was counted in this result. It does not say who cast it, how, or for what`,
    ),
  };
}

const isStringArray = (value: unknown): value is readonly string[] =>
  Array.isArray(value) && value.every((item) => typeof item === 'string');

/**
 * Checks a timestamp against an audited record's opening and certificate. Returns undefined for any other kind of file.
 */
export function holdStamp(
  bytes: Uint8Array,
  file: string,
  record: Pick<RecordReport, 'digests' | 'rulings'>,
): Verdict | undefined {
  const stamp = readStamp(bytes);
  if (stamp === 'form') return undefined;
  if (typeof stamp === 'string') return refuse(STAMP_FAULTS[stamp]);

  const stamped = [OPENING, CERTIFICATE].find((name) => record.digests.get(name) === stamp.digest);
  if (!stamped && !hasCertificate(record, stamp.digest)) return refuse(STAMP_FAULTS.other_digest);

  const certificate = stamped
    ? bilingual('结果证书', 'the certificate')
    : bilingual('更正以前的结果证书', 'a superseded certificate');
  const what = stamped === OPENING ? bilingual('投票开始时锁定的内容', 'the opening') : certificate;
  const time = new Date(stamp.time + 8 * 3_600_000).toISOString().slice(0, 19).replace('T', ' ');
  return {
    holds: true,
    said: bilingual(
      `时间戳写着：${what.zh}在北京时间 ${time} 已经存在；${STAMP_UNCHECKED.zh}`,
      `the time stamp says that ${what.en} existed on ${moment(stamp.time).en} Beijing time; ${STAMP_UNCHECKED.en}`,
    ),
    command: toOpensslCommand(stamp, file),
  };
}
