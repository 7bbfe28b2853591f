/**
 * The worker that audits: it reads the file, hands ballots to the checkers, and keeps the report, so that receipts can be compared with it
 * later. Nothing leaves this device.
 */
import { auditArchive } from '../../audit/archive/audit.ts';
import { conclusion, isValid } from '../../audit/archive/report.ts';
import type { Checker } from '../../audit/checker.ts';
import { auditEvidence } from '../../audit/evidence/audit.ts';
import { openEvidenceContainer } from '../../audit/evidence/files.ts';
import { inputOf, sourceOf, type Source } from '../../audit/input.ts';
import { archiveObject, recordObject } from '../../audit/machine.ts';
import { auditRecord } from '../../audit/record/audit.ts';
import { compare } from '../../audit/record/compare.ts';
import { discloseRecord } from '../../audit/record/disclosure.ts';
import { holdExtract, holdStamp } from '../../audit/record/extract.ts';
import { CERTIFICATE, RULES } from '../../audit/record/files.ts';
import { hold } from '../../audit/record/kept.ts';
import { grown, laterPath } from '../../audit/record/later.ts';
import { findFiledRecord, openContainer, recordSize } from '../../audit/record/reader.ts';
import { isRecordValid, recordConclusion, type RecordReport } from '../../audit/record/report.ts';
import { readRules } from '../../audit/record/rules.ts';
import { rebuild } from '../../audit/reveal.ts';
import { said } from '../../audit/said.ts';
import { namesOtherPoll } from '../../audit/saved.ts';
import { STAMP_FAULTS } from '../../audit/stamp.ts';
import { hex, textOf } from '../../crypto/bytes.ts';
import { Hasher } from '../../crypto/hash.ts';
import type { FileContent, Held, Opened, RecordView, Reply, Task, Update } from './messages.ts';

/** Only workers have it. */
declare const FileReaderSync: new () => { readAsArrayBuffer(blob: Blob): ArrayBuffer };

/** A file of the device, read where it is asked for. */
function sourceOfFile(file: FileContent): Source {
  if (file instanceof ArrayBuffer) return sourceOf(new Uint8Array(file));

  const reader = new FileReaderSync();
  // Fail now if the file is unreadable, because a later check could mistake that for a fault in the record.
  reader.readAsArrayBuffer(file.slice(0, 1));
  return { size: file.size, read: (from, length) => new Uint8Array(reader.readAsArrayBuffer(file.slice(from, from + length))) };
}

/** How every archive begins. */
const MAGIC = 'BELENIOS\0';

export class Auditor {
  private readonly checker: Checker;
  private readonly reply: (reply: Reply) => void;
  /** The record that was audited last. */
  private record: RecordReport | undefined;
  /** The election of what was audited last. */
  private election: Uint8Array | undefined;

  constructor(checker: Checker, reply: (reply: Reply) => void) {
    this.checker = checker;
    this.reply = reply;
  }

  async take(task: Task): Promise<void> {
    try {
      switch (task.kind) {
        case 'audit':
          return this.reply({ kind: 'opened', opened: await this.audit({ ...sourceOfFile(task.file), listing: task.listing }, task.name) });
        case 'note':
          return this.reply({ kind: 'held', held: holdNote(task.bytes, this.needRecord(), task.later) });
        case 'later':
          return this.reply({ kind: 'updated', update: applyLater(this.needRecord(), task.later, task.name) });
        case 'stamp': {
          const verdict = holdStamp(task.bytes, task.name, this.needRecord()) ?? { holds: false, said: STAMP_FAULTS.form, unreadable: true as const };
          return this.reply({ kind: 'held', held: { what: 'stamp', ...verdict } });
        }
        case 'older':
          return this.reply({ kind: 'held', held: older(sourceOfFile(task.file), this.needRecord()) });
        case 'reveal':
          return this.reply({ kind: 'revealed', revealed: rebuild(task.text, task.election ?? this.election) });
      }
    } catch (error) {
      // A file that was removed, or a memory that is full.
      this.reply({ kind: 'failed', reason: error instanceof Error ? error.name : 'unknown' });
    }
  }

  private needRecord(): RecordReport {
    if (!this.record) throw new Error('no record was audited');
    return this.record;
  }

  private async audit(source: Source, name: string, isFiled = false): Promise<Opened> {
    [this.record, this.election] = [undefined, undefined];
    const refusal = source.listing && refuseFolder(source);
    if (refusal) return refusal;
    if (source.size === 0) return { kind: 'neither', why: 'empty' };
    const isArchive = !source.listing && textOf(source.read(0, MAGIC.length)) === MAGIC;
    const evidence = isArchive || isFiled ? undefined : auditEvidence(source);
    if (evidence) return { kind: 'evidence', report: evidence, digest: digestSource(source) };
    const filed = isArchive || isFiled ? undefined : findFiledRecord(source);
    if (filed) return this.audit(filed.source, `${name} › ${filed.name}`, true);
    const total = isArchive ? source.size : recordSize(source);
    const progress = ({ bytes, ballots }: { bytes: number; ballots: number }): void =>
      this.reply({ kind: 'progress', bytes, total, ballots });
    if (isArchive) {
      const report = await auditArchive(inputOf(source), this.checker, progress);
      const machine = archiveObject(name, report);
      return { kind: 'archive', report, valid: isValid(report), conclusion: conclusion(report), machine };
    }
    const report = await auditRecord(source, this.checker, progress);
    if (typeof report === 'string') return { kind: 'neither', why: report === 'no-zip' ? 'foreign' : report };
    [this.record, this.election] = [report, report.election];
    const machine = recordObject(name, report);
    const digests = { file: digestSource(source), roll: report.opening?.maskedRoll, result: report.digests.get(CERTIFICATE) };
    const valid = isRecordValid(report);
    const view = { ...viewOf(report), hasOfficialPlatform: valid && hasOfficialPlatform(source) };
    return { kind: 'record', name, report: view, valid, conclusion: recordConclusion(report), machine, digests };
  }
}

/** People save their own files in an unpacked folder, which is no reason to accuse anybody. */
export function refuseFolder(source: Source): Opened | undefined {
  const container = openEvidenceContainer(source) ?? openContainer(source);
  if (typeof container === 'string') return { kind: 'neither', why: 'folder' };

  const [fault] = container.faults;
  return fault && { kind: 'neither', why: 'folder', fault };
}

/** Returns undefined if the entries do not continue the record's log. */
export function applyLater(record: RecordReport, later: readonly Uint8Array[], name: string): Update | undefined {
  const log = grown(record, later);
  if ('en' in log || !record.opening) return undefined;

  const disclosure = discloseRecord(record, log.facts);
  const report = { ...record, disclosure };
  const next = laterPath(record.opening.origin, log.leafHashes.length);
  return { disclosure, conclusion: recordConclusion(report), machine: recordObject(name, report), next };
}

function holdNote(bytes: Uint8Array, record: RecordReport, later: readonly Uint8Array[]): Held {
  const extract = holdExtract(bytes, record);
  const held: Held = extract ? { what: 'extract', ...extract } : hold(bytes, record, later);

  const isOther = !held.holds && record.opening && namesOtherPoll(textOf(bytes) ?? '', record.opening.uuid);
  return isOther ? { ...held, said: said('是另一次表决的，没有比对', 'it belongs to another poll, and was not compared'), isOtherPoll: true } : held;
}

function digestSource(source: Source): string | undefined {
  if (source.listing) return undefined;
  const [hasher, input] = [new Hasher(), inputOf(source)];
  for (let piece = input.take(1 << 20); piece.length > 0; piece = input.take(1 << 20)) hasher.update(piece);
  return hex(hasher.finish());
}

function hasOfficialPlatform(source: Source): boolean {
  const container = openContainer(source);
  const bytes = typeof container === 'string' ? undefined : container.stream(RULES)?.takeAll();
  return bytes !== undefined && readRules(bytes).rules?.channel === 'official_only';
}

/** What the page shows: plain data, and no more than it needs. */
function viewOf(report: RecordReport): RecordView {
  const { opening, digests, leafHashes, end, election, signed, listed, voterAreas, ...view } = report;
  return { ...view, madeBy: opening?.credentials.madeBy };
}

function older(source: Source, record: RecordReport): Held {
  const compared = compare(source, record);
  if (typeof compared !== 'string') return { what: 'older', ...compared };
  return { what: 'older', holds: false, said: said('旧文件不是选举档案', 'the older copy is not an election record') };
}
